package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;

/** Records of any type, as zone files have them. */
@Group(ApiGroup.NAME)
@Version(ApiGroup.VERSION)
@Kind("DNSRecordSet")
@Plural("dnsrecordsets")
@Singular("dnsrecordset")
@ShortNames("rrset")
@Categories(ApiGroup.CATEGORY)
@AdditionalPrinterColumn(name = "Zone", jsonPath = ".status.zone")
@AdditionalPrinterColumn(name = "Name", jsonPath = ".spec.name")
@AdditionalPrinterColumn(name = "Type", jsonPath = ".spec.type")
@AdditionalPrinterColumn(name = "Values", jsonPath = ".spec.values")
@AdditionalPrinterColumn(name = "TTL", jsonPath = ".spec.ttl", priority = 1)
@AdditionalPrinterColumn(name = "Ready", jsonPath = ApiGroup.READY)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ApiGroup.REASON, priority = 1)
public final class DnsRecordSet extends DnsRecord<DnsRecordSet.Spec> {
  /** The fields. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Spec(
      @Required
          @Size(max = ApiGroup.LONGEST_NAME)
          @Pattern(ApiGroup.NAME_PATTERN)
          @JsonPropertyDescription(ApiGroup.RECORD_NAME)
          String name,
      @Pattern(ApiGroup.OBJECT_PATTERN) @JsonPropertyDescription(ApiGroup.RECORD_ZONE)
          String zoneRef,
      @Min(0) @Max(ApiGroup.MAX_TTL) @JsonPropertyDescription(ApiGroup.RECORD_TTL) Integer ttl,
      @Required
          @Pattern(ApiGroup.TYPE_PATTERN)
          @JsonPropertyDescription(
              "The type, such as SSHFP, TLSA, HTTPS, or TYPE65280 for one without a name.")
          String type,
      @Required
          @Size(min = 1, max = 256)
          @JsonPropertyDescription(
              "The data of each record in presentation format. Names without a dot at the end are relative to the zone.")
          List<@Size(max = 32768) String> values)
      implements RecordSpec {
    @Override
    public List<String> data() {
      return values;
    }
  }
}
