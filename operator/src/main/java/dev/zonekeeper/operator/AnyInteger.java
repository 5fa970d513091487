package dev.zonekeeper.operator;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;

/**
 * In Kubernetes' own types the API server takes numbers that 32 bits cannot hold. Has them read as
 * the largest one: whoever uses it judges.
 */
final class AnyInteger extends DeserializationProblemHandler {
  @Override
  public Object handleWeirdStringValue(
      DeserializationContext context, Class<?> type, String value, String failure) {
    return type == Integer.class ? Integer.MAX_VALUE : NOT_HANDLED;
  }
}
