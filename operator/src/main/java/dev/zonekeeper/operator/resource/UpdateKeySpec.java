package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** What a key may do, and for whom it is. */
@ValidationRule(
    value = "!has(self.rotateAfter) || !has(self.client) || self.client != 'cert-manager'",
    message = "rotateAfter: an Issuer of cert-manager names its key, and would not take the next")
@JsonIgnoreProperties(ignoreUnknown = true)
public record UpdateKeySpec(
    @Required
        @Size(min = 1, max = 256)
        @JsonPropertyDescription("What it may change. All zones must be of one cluster.")
        List<Grant> grants,
    @JsonPropertyDescription(
            "Whether it may transfer these zones, as secondaries must. Not set: external-dns and a secondary may.")
        Boolean transfer,
    @JsonPropertyDescription(
            "The program that it is for: then the Secret has its settings, too, and the key may do what that program does and no more, unless grants say it. A secondary changes nothing.")
        Client client,
    @Pattern(ApiGroup.OBJECT_PATTERN)
        @JsonPropertyDescription("The Secret that the operator makes. Not set: named as this.")
        String secretName,
    @Pattern("^[1-9][0-9]{0,5}[hd]$")
        @JsonPropertyDescription(
            "How old a key gets, such as 30d or 720h: then the Secret has a new one. Not set: no limit.")
        String rotateAfter,
    @Pattern("^[1-9][0-9]{0,5}[hd]$")
        @JsonPropertyDescription("For how long the key before is taken, too. Not set: 24h.")
        String overlap) {

  /** The programs whose settings are known. */
  public enum Client {
    @JsonProperty("external-dns")
    EXTERNAL_DNS,
    @JsonProperty("cert-manager")
    CERT_MANAGER,
    @JsonProperty("certbot")
    CERTBOT,
    @JsonProperty("kea")
    KEA,
    @JsonProperty("secondary")
    SECONDARY
  }

  /** What a key may change in a zone. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Grant(
      @Required
          @Pattern(ApiGroup.OBJECT_PATTERN)
          @JsonPropertyDescription("A DNSZone of this namespace.")
          String zoneRef,
      @Size(max = 64)
          @JsonPropertyDescription(
              "These names alone, relative to the zone; @ is its own. Not set: all names.")
          List<@Size(max = ApiGroup.LONGEST_NAME) @Pattern(ApiGroup.NAME_PATTERN) String> names,
      @Size(max = 64) @JsonPropertyDescription("These names and all below them.")
          List<@Size(max = ApiGroup.LONGEST_NAME) @Pattern(ApiGroup.NAME_PATTERN) String>
              subdomains,
      @Size(max = 64)
          @JsonPropertyDescription("Records of these types alone, such as TXT. Not set: all.")
          List<@Size(max = 20) @Pattern("^[A-Z][A-Z0-9-]*$") String> types) {}
}
