package dev.zonekeeper.elect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A value of JSON: maps, lists and text. What is not there is empty, so that one can ask on. (A
 * tree of Jackson's data binding says more, and its classes take a fifth of the memory that this
 * process may have.)
 */
public record Json(Object value) {
  /** Makes parsers. */
  public static final JsonFactory FACTORY = new JsonFactory();

  /** Who has set which field: most of an object's metadata, and of no use here. */
  private static final String BOOKKEEPING = "managedFields";

  /** What is not there. */
  public static final Json NOTHING = new Json("");

  /** Reads the next value; nothing at the end of the input. */
  public static Json next(JsonParser parser) throws IOException {
    JsonToken token = parser.nextToken();
    return token == null ? NOTHING : new Json(read(parser, token));
  }

  /** Reads text that is one value. */
  public static Json of(byte[] text) throws IOException {
    try (JsonParser parser = FACTORY.createParser(text)) {
      return next(parser);
    }
  }

  private static Object read(JsonParser parser, JsonToken token) throws IOException {
    return switch (token) {
      case START_OBJECT -> readObject(parser);
      case START_ARRAY -> readArray(parser);
      case VALUE_NULL -> "";
      default -> parser.getText();
    };
  }

  private static Map<String, Object> readObject(JsonParser parser) throws IOException {
    Map<String, Object> object = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      JsonToken value = parser.nextToken();
      if (name.equals(BOOKKEEPING)) {
        parser.skipChildren();
      } else {
        object.put(name, read(parser, value));
      }
    }
    return object;
  }

  private static List<Object> readArray(JsonParser parser) throws IOException {
    List<Object> array = new ArrayList<>();
    for (JsonToken each = parser.nextToken();
        each != JsonToken.END_ARRAY;
        each = parser.nextToken()) {
      array.add(read(parser, each));
    }
    return array;
  }

  /** A field of this object. */
  public Json get(String field) {
    return value instanceof Map<?, ?> object && object.containsKey(field)
        ? new Json(object.get(field))
        : NOTHING;
  }

  /** Whether this is an object with that field. */
  public boolean has(String field) {
    return value instanceof Map<?, ?> object && object.containsKey(field);
  }

  /** What is in this array. */
  public List<Json> items() {
    return value instanceof List<?> array ? array.stream().map(Json::new).toList() : List.of();
  }

  /** Text, a number, or nothing. */
  public String text() {
    return value instanceof String text ? text : "";
  }

  /** A whole number; 0 if it is none. */
  public long number() {
    try {
      return Long.parseLong(text());
    } catch (NumberFormatException none) {
      return 0;
    }
  }

  /**
   * Writes maps, lists, text, numbers and null.
   *
   * @param object with values of these kinds
   */
  public static byte[] write(Map<String, ?> object) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JsonGenerator json = FACTORY.createGenerator(out)) {
      write(json, object);
    }
    return out.toByteArray();
  }

  private static void write(JsonGenerator json, Object value) throws IOException {
    switch (value) {
      case null -> json.writeNull();
      case Map<?, ?> object -> writeObject(json, object);
      case List<?> array -> {
        json.writeStartArray();
        for (Object each : array) {
          write(json, each);
        }
        json.writeEndArray();
      }
      case Long number -> json.writeNumber(number);
      default -> json.writeString(value.toString());
    }
  }

  private static void writeObject(JsonGenerator json, Map<?, ?> object) throws IOException {
    json.writeStartObject();
    for (Map.Entry<?, ?> field : object.entrySet()) {
      json.writeFieldName(field.getKey().toString());
      write(json, field.getValue());
    }
    json.writeEndObject();
  }
}
