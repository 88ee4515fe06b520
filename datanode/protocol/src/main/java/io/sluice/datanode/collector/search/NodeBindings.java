package io.sluice.datanode.collector.search;

import io.sluice.common.net.LogText;
import io.sluice.datanode.collector.config.NodeIds;
import io.sluice.datanode.collector.config.NodeSelection;
import io.sluice.datanode.collector.core.Identities;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the node IDs of the settings. An ID follows its namespace, and never names another node.
 */
final class NodeBindings {
  private static final int NAME_CHARS_MAX = 512;

  private final Map<String, Identities.Binding> bindings = new HashMap<>();

  /** By entry of the settings. An ID that has passed to another node only excludes. */
  private final Map<String, String> localIds = new HashMap<>();

  private final Set<String> exclusions = new HashSet<>();
  private final Map<String, AddressSpace.Listing> nodes = new HashMap<>();
  private final Map<String, String> reassigned = new TreeMap<>();

  NodeBindings(
      AddressSpace space, List<NodeSelection> selections, Map<String, Identities.Binding> earlier)
      throws ServerException {
    List<String> namespaces = space.namespaces();
    Map<String, String> written = new HashMap<>();
    for (NodeSelection selection : selections) {
      selection.roots().forEach(root -> written.put(root.entry(), root.nodeId()));
      exclusions.addAll(selection.excludedIds());
    }
    exclusions.forEach(id -> written.put(id, id));
    written.forEach(
        (entry, id) -> {
          Optional<Identities.Binding> bound = Optional.ofNullable(earlier.get(entry));
          bound.ifPresent(one -> bindings.put(entry, one));
          bound
              .flatMap(one -> NodeIds.local(one.nodeId(), namespaces))
              .or(() -> NodeIds.local(id, namespaces))
              .ifPresent(local -> localIds.put(entry, local));
        });
    List<String> entries = List.copyOf(localIds.keySet());
    Iterator<AddressSpace.Listing> answers =
        space.describe(entries.stream().map(localIds::get).toList()).iterator();
    entries.forEach(entry -> bind(entry, answers.next(), namespaces));
  }

  private void bind(String entry, AddressSpace.Listing answer, List<String> namespaces) {
    for (AddressSpace.Child node : answer.nodes()) {
      String name = LogText.sanitize(node.name(), NAME_CHARS_MAX);
      Identities.Binding bound = bindings.get(entry);
      if (bound != null && !bound.name().equals(name)) {
        if (!exclusions.contains(entry)) {
          localIds.remove(entry);
        }
        reassigned.put(
            entry,
            "this ID has passed from %s to %s. Correct it. If the node was only renamed, remove the ID, run LOAD CONFIGURATION, and add it again"
                .formatted(bound.name(), name));
        return;
      }
      bindings.put(
          entry, new Identities.Binding(NodeIds.portable(node.nodeId(), namespaces), name));
    }
    nodes.put(entry, answer);
  }

  Map<String, Identities.Binding> bindings() {
    return bindings;
  }

  /** Returns the entries whose IDs now belong to other nodes, with a text for the operator. */
  Map<String, String> reassigned() {
    return reassigned;
  }

  AddressSpace.Listing nodeOf(NodeSelection.Root root) {
    return nodes.getOrDefault(root.entry(), AddressSpace.Listing.of(List.of()));
  }

  /** Returns the place of a node below the collector's path; empty if that is still unknown. */
  List<String> namesOf(NodeSelection.Root root) {
    return root.names().isEmpty() && bindings.containsKey(root.entry())
        ? List.of(bindings.get(root.entry()).name())
        : root.names();
  }

  /** Returns a selection as it applies to the folder Objects. */
  Scope scopeOf(NodeSelection selection) {
    return new Scope(
        selection.paths(),
        local(selection.roots().stream().map(NodeSelection.Root::entry)),
        local(selection.excludedIds().stream()));
  }

  private Set<String> local(Stream<String> entries) {
    return entries.map(localIds::get).filter(Objects::nonNull).collect(Collectors.toSet());
  }
}
