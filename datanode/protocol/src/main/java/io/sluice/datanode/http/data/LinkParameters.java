package io.sluice.datanode.http.data;

import io.sluice.common.net.LogText;
import io.sluice.datanode.http.HttpException;
import java.util.List;
import java.util.Map;

/** The parameters of a URL as text. Every refusal has status 400 and says what to write instead. */
final class LinkParameters {
  private static final int SHOWN_CHARS_MAX = 200;

  private final Map<String, List<String>> values;

  /** Rejects parameters that the table does not have, because they are probably mistyped. */
  LinkParameters(Table table, Map<String, List<String>> values) throws HttpException {
    this.values = values;
    for (Map.Entry<String, List<String>> parameter : values.entrySet()) {
      String name = parameter.getKey();
      if (!table.parameters.contains(name)) {
        throw HttpException.badRequest(
            "%s has no parameter '%s'. Its parameters are: %s."
                .formatted(table.fileName(), shown(name), String.join(", ", table.parameters)));
      }
      if (parameter.getValue().size() > 1 && !name.equals("series")) {
        throw HttpException.badRequest(
            "The parameter %s occurs more than once. Keep only one.".formatted(name));
      }
    }
  }

  static String shown(String text) {
    return LogText.sanitize(text, SHOWN_CHARS_MAX);
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  String get(String name, String byDefault) {
    return has(name) ? values.get(name).get(0) : byDefault;
  }

  String require(String name, String example) throws HttpException {
    if (!has(name)) {
      throw HttpException.badRequest(
          "The parameter %s is missing. Add it, as in %s=%s. If the link has a #, write it as %%23."
              .formatted(name, name, example));
    }
    return get(name, "");
  }

  /** Returns whether a parameter has its other value instead of its default. */
  boolean chosen(String name, String byDefault, String other) throws HttpException {
    String value = get(name, byDefault);
    if (!value.equals(byDefault) && !value.equals(other)) {
      throw invalid(name, "Use %s or %s.".formatted(byDefault, other));
    }
    return value.equals(other);
  }

  /** Returns the refusal of a parameter that is present. */
  HttpException invalid(String name, String advice) {
    return HttpException.badRequest(
        "The value '%s' of the parameter %s is not valid. %s"
            .formatted(shown(get(name, "")), name, advice));
  }
}
