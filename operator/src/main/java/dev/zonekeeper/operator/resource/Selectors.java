package dev.zonekeeper.operator.resource;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.List;
import java.util.Map;

/** Label selectors, as Kubernetes understands them. */
public final class Selectors {
  static final List<String> OPERATORS = List.of("In", "NotIn", "Exists", "DoesNotExist");
  static final List<String> WITHOUT_VALUES = List.of("Exists", "DoesNotExist");

  private Selectors() {}

  /**
   * Passes if it can be understood; one that cannot matches nothing.
   *
   * @param field where it stands, for the message
   * @throws IllegalArgumentException a requirement lacks its key, or its values, or has no known
   *     operator
   */
  public static void check(String field, LabelSelector selector) {
    if (selector == null || selector.getMatchExpressions() == null) {
      return;
    }
    for (LabelSelectorRequirement one : selector.getMatchExpressions()) {
      if (one == null
          || one.getKey() == null
          || !OPERATORS.contains(String.valueOf(one.getOperator()))) {
        throw new IllegalArgumentException(
            "%s: each of matchExpressions needs a key, and one of the operators %s"
                .formatted(field, String.join(", ", OPERATORS)));
      }
      if (!WITHOUT_VALUES.contains(one.getOperator())
          && (one.getValues() == null || one.getValues().isEmpty())) {
        throw new IllegalArgumentException(
            "%s: the operator %s needs values".formatted(field, one.getOperator()));
      }
    }
  }

  /** Whether all requirements hold; an empty selector is for everything, and none for nothing. */
  public static boolean matches(LabelSelector selector, Map<String, String> labels) {
    Map<String, String> there = labels == null ? Map.of() : labels;
    if (selector == null) {
      return false;
    }
    Map<String, String> wanted = selector.getMatchLabels();
    if (wanted != null && !there.entrySet().containsAll(wanted.entrySet())) {
      return false;
    }
    List<LabelSelectorRequirement> more = selector.getMatchExpressions();
    return more == null || more.stream().allMatch(one -> holds(one, there));
  }

  private static boolean holds(LabelSelectorRequirement one, Map<String, String> labels) {
    if (one == null || one.getKey() == null) {
      return false;
    }
    String value = labels.get(one.getKey());
    List<String> values = one.getValues() == null ? List.of() : one.getValues();
    return switch (one.getOperator() == null ? "" : one.getOperator()) {
      case "In" -> value != null && values.contains(value);
      case "NotIn" -> value == null || !values.contains(value);
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      default -> false;
    };
  }
}
