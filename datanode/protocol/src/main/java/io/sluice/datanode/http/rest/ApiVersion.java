package io.sluice.datanode.http.rest;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A version of the REST API. Version 1 names JSON fields in camel case, version 2 in snake case.
 */
enum ApiVersion {
  V1,
  V2;

  private static final Pattern WORD_START = Pattern.compile("_([a-z])");

  /** Returns the version as a part of a path. */
  String segment() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns this version's name of the field that version 2 calls {@code name}. */
  String field(String name) {
    if (this == V2) {
      return name;
    }
    return name.equals("device")
        ? "deviceId"
        : WORD_START.matcher(name).replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
  }
}
