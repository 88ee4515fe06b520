package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.sync.BoxName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The paths that belong to enrolled or revoked boxes. Immutable. */
record BoxPaths(Set<String> names) {
  static final BoxPaths NONE = new BoxPaths(Set.of());

  static BoxPaths of(Catalog catalog) {
    Set<String> names = new HashSet<>();
    if (catalog.isSetJoins()) {
      catalog.getJoins().getBoxes().values().forEach(box -> names.add(box.getName()));
    }
    if (catalog.isSetRevoked()) {
      catalog
          .getRevoked()
          .values()
          .forEach(subject -> BoxName.ofSubject(subject).ifPresent(names::add));
    }
    return new BoxPaths(names);
  }

  boolean isEmpty() {
    return names.isEmpty();
  }

  /** Returns whether the pattern can match the prefix of a box, or a path below it. */
  boolean overlap(PathPattern pattern) {
    List<String> nodes = pattern.nodes();
    if (pattern.fixedNodes().size() > 1) {
      return names.contains(nodes.get(1));
    }
    PathPattern prefixes = PathPattern.of(nodes.subList(0, Math.min(2, nodes.size())));
    return names.stream().map(BoxName::prefix).anyMatch(prefixes::matches);
  }
}
