package io.sluice.s3;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The environment variables of the process. */
record Variables(Map<String, String> values) {
  /** Returns the value of the first variable that is not blank. */
  Optional<String> first(String... names) {
    return Stream.of(names)
        .map(name -> values.getOrDefault(name, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst();
  }
}
