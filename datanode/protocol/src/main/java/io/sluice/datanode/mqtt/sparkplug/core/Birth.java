package io.sluice.datanode.mqtt.sparkplug.core;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a birth message defines.
 *
 * @param names by alias
 * @param datatypes by name, which includes the path of a template's member
 */
public record Birth(Map<Long, String> names, Map<String, Integer> datatypes) {
  /** Stands for a birth that was never received. */
  public static final Birth UNKNOWN = new Birth(Map.of(), Map.of());

  private static final int ENTRY_BYTES = 100;

  /** Reads the metrics of a birth. An alias that has several names is left undefined. */
  static Birth of(List<Metric> metrics, Consumer<String> problems) {
    Map<Long, String> names = new HashMap<>();
    Map<String, Integer> datatypes = new HashMap<>();
    Set<Long> ambiguous = new HashSet<>();
    for (Metric metric : metrics) {
      if (metric.name() != null) {
        datatypes.put(metric.name() + metric.member(), metric.datatype());
        String other = metric.alias() == null ? null : names.put(metric.alias(), metric.name());
        if (other != null && !other.equals(metric.name())) {
          ambiguous.add(metric.alias());
          problems.accept(
              "the metrics %s and %s have the same alias".formatted(other, metric.name()));
        }
      }
    }
    names.keySet().removeAll(ambiguous);
    return new Birth(Collections.unmodifiableMap(names), Collections.unmodifiableMap(datatypes));
  }

  /** Returns the name that a metric has under this birth, without its member; or null. */
  String nameOf(Metric metric) {
    return metric.name() != null ? metric.name() : names.get(metric.alias());
  }

  /** Returns the datatype that a metric has under this birth, or 0. */
  int datatypeOf(Metric metric) {
    return metric.datatype() != 0
        ? metric.datatype()
        : datatypes.getOrDefault(nameOf(metric) + metric.member(), 0);
  }

  /**
   * Returns this birth together with the definitions of an earlier one that it does not replace.
   */
  Birth over(Birth earlier) {
    Map<Long, String> allNames = new HashMap<>(earlier.names);
    Map<String, Integer> allDatatypes = new HashMap<>(earlier.datatypes);
    allNames.putAll(names);
    allDatatypes.putAll(datatypes);
    return new Birth(
        Collections.unmodifiableMap(allNames), Collections.unmodifiableMap(allDatatypes));
  }

  /** Returns whether an alias has different names in the two births. */
  boolean contradicts(Birth other) {
    return names.entrySet().stream()
        .anyMatch(
            own -> !other.names.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()));
  }

  long heapBytes() {
    return (long) ENTRY_BYTES * (1 + names.size() + datatypes.size())
        + datatypes.keySet().stream().mapToLong(name -> 2L * name.length()).sum();
  }
}
