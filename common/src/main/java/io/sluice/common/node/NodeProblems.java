package io.sluice.common.node;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The standing problems of a DataNode that endanger its data or keep it from its pipes. Components
 * report them here, and metrics and the pipes' heartbeats publish them. Thread-safe.
 */
public final class NodeProblems {
  private final Map<Kind, String> problems = new ConcurrentSkipListMap<>();

  /** The component that has a problem. The names appear in messages and in a metric's label. */
  public enum Kind {
    MQTT_BROKER,
    MQTT_RULES,
    MQTT_WEAR,
    CONTINUOUS_QUERY
  }

  /** Sets a component's problem, which stands until it is replaced or cleared. */
  public void report(Kind kind, String text) {
    problems.put(kind, text);
  }

  /** Ends a component's problem, if it has one. */
  public void clear(Kind kind) {
    problems.remove(kind);
  }

  /** Returns whether a component has a problem. */
  public boolean has(Kind kind) {
    return problems.containsKey(kind);
  }

  /** Returns each problem as {@code KIND: text}. */
  public List<String> messages() {
    return problems.entrySet().stream()
        .map(problem -> problem.getKey() + ": " + problem.getValue())
        .toList();
  }
}
