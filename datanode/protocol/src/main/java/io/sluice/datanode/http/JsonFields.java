package io.sluice.datanode.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.List;

/** Checks the values of a request's JSON. An error has status 303 and names the field. */
public final class JsonFields {
  private JsonFields() {}

  public static String text(JsonNode value, String name) throws StatusException {
    if (!value.isTextual()) {
      throw invalid(name, "a string");
    }
    return value.textValue();
  }

  /** Returns the empty string for a missing value or null. */
  public static String optionalText(JsonNode value, String name) throws StatusException {
    return absent(value) ? "" : text(value, name);
  }

  public static JsonNode array(JsonNode value, String name) throws StatusException {
    if (!value.isArray()) {
      throw invalid(name, "an array");
    }
    return value;
  }

  public static JsonNode array(JsonNode value, String name, int size) throws StatusException {
    if (!value.isArray() || value.size() != size) {
      throw invalid(name, "an array of " + size + " elements");
    }
    return value;
  }

  public static List<String> texts(JsonNode value, String name) throws StatusException {
    List<String> texts = new ArrayList<>(value.size());
    for (JsonNode element : array(value, name)) {
      if (!element.isTextual()) {
        throw invalid(name, "an array of strings");
      }
      texts.add(element.textValue());
    }
    return texts;
  }

  /** Returns an integer that a JavaScript client can represent exactly. */
  public static long integer(JsonNode value, String name) throws StatusException {
    if (!value.isIntegralNumber() || Math.abs(value.doubleValue()) >= 0x1p53) {
      throw invalid(name, "an integer of at most 53 bits");
    }
    return value.longValue();
  }

  public static boolean absent(JsonNode value) {
    return value.isNull() || value.isMissingNode();
  }

  public static StatusException invalid(String name, String expected) {
    return new StatusException(
        StatusCode.ILLEGAL_PARAMETER, "The field " + name + " must be " + expected + ".");
  }
}
