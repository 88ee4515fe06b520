package io.sluice.datanode.http.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.List;

/** Checks the values of a request's JSON. An error has status 303 and names the field. */
final class JsonFields {
  private JsonFields() {}

  static String text(JsonNode value, String name) throws StatusException {
    if (!value.isTextual()) {
      throw invalid(name, "a string");
    }
    return value.textValue();
  }

  /** Returns the empty string for a missing value or null. */
  static String optionalText(JsonNode value, String name) throws StatusException {
    return absent(value) ? "" : text(value, name);
  }

  static JsonNode array(JsonNode value, String name) throws StatusException {
    if (!value.isArray()) {
      throw invalid(name, "an array");
    }
    return value;
  }

  static JsonNode array(JsonNode value, String name, int size) throws StatusException {
    if (!value.isArray() || value.size() != size) {
      throw invalid(name, "an array of " + size + " elements");
    }
    return value;
  }

  static List<String> texts(JsonNode value, String name) throws StatusException {
    List<String> texts = new ArrayList<>(value.size());
    for (JsonNode element : array(value, name)) {
      if (!element.isTextual()) {
        throw invalid(name, "an array of strings");
      }
      texts.add(element.textValue());
    }
    return texts;
  }

  static boolean absent(JsonNode value) {
    return value.isNull() || value.isMissingNode();
  }

  static StatusException invalid(String name, String expected) {
    return new StatusException(
        StatusCode.ILLEGAL_PARAMETER, "The field " + name + " must be " + expected + ".");
  }
}
