package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.LabelSelector;

/** Some resources. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Selected(
    @Required @JsonPropertyDescription("By their labels.") LabelSelector selector) {}
