package io.sluice.datanode.collector.config;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A number that can differ between the variables of a collector.
 *
 * @param exceptions the last one that selects a variable applies
 */
public record VariableSetting(double usual, List<Rule> exceptions) {
  /** A value for some variables, and the text that selects them. */
  public record Rule(double value, NodeSelection nodes, String text) {}

  public double least() {
    return exceptions.stream().mapToDouble(Rule::value).reduce(usual, Math::min);
  }

  VariableSetting with(List<Rule> added) {
    return new VariableSetting(usual, Stream.concat(exceptions.stream(), added.stream()).toList());
  }

  /** Returns a short text that changes with the exceptions, and is empty without any. */
  String fingerprint() {
    String all =
        exceptions.stream()
            .map(one -> one.value + " " + one.text)
            .collect(Collectors.joining("\n"));
    return all.isEmpty() ? "" : "/" + UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8));
  }
}
