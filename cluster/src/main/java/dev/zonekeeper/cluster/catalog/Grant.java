package dev.zonekeeper.cluster.catalog;

import dev.zonekeeper.cluster.config.UpdateRule;
import org.xbill.DNS.Name;

/**
 * What a key may change in a zone; one line of BIND's {@code update-policy}: {@code grant KEY
 * RULE;}.
 *
 * @param key the name of the TSIG key that signs the update
 * @param rule rule type, name where the type takes one, and record types: see {@link UpdateRule}
 */
public record Grant(Name key, String rule) {
  /** Checks that the rule cannot end the statement it is written into. */
  public Grant {
    UpdateRule.checked(rule);
  }
}
