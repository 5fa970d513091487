package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/**
 * What a zone is.
 *
 * @param conditions {@code Ready}, and why or why not
 * @param declared the record sets that are kept as resources declare them, such as {@code
 *     www.example.com. A}. Whoever takes a resource away while no operator runs finds its records
 *     gone when one does, because of this list
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record DnsZoneStatus(
    List<Condition> conditions,
    @JsonPropertyDescription("The generation of the spec that this is about.")
        Long observedGeneration,
    @JsonPropertyDescription("The cluster that it is on: namespace/name.") String cluster,
    @JsonPropertyDescription("The zone's serial when it was last looked at.") Long serial,
    @JsonPropertyDescription("How many resources have records in the zone.") Integer recordsCount,
    @JsonPropertyDescription("Whether the content of importFrom is in the zone.") Boolean imported,
    @JsonPropertyDescription("The record sets that are kept as resources declare them.")
        List<String> declared,
    @JsonPropertyDescription(
            "Digests of the declared records in these sets, and of who declares them: only those go with their resources.")
        String digests,
    @JsonPropertyDescription(
            "The address of the server that has them, where somebody else runs it.")
        String server,
    @JsonPropertyDescription("The id of an earlier resource's zone that this one goes on with.")
        String zoneId)
    implements Conditions.Holder {}
