package io.sluice.datanode.collector.core;

import java.util.Map;
import java.util.Set;

/**
 * Keeps each series with its variable when names or node IDs are ambiguous.
 *
 * @param rivals the variables that have had the name of another one, and never get its series
 * @param secondPaths the other paths of excluded nodes
 * @param bindings what each node ID of the settings meant when it was first found
 */
public record Identities(
    Set<String> rivals, Set<String> secondPaths, Map<String, Binding> bindings) {
  public static final Identities NONE = new Identities(Set.of(), Set.of(), Map.of());

  /** A node ID with the URI of its namespace, and its browse name. */
  public record Binding(String nodeId, String name) {}
}
