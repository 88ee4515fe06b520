package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The privileges of one user, including those of its roles. Immutable. */
public final class Rights {
  private static final PathPattern EVERYWHERE = PathPattern.parse(Grants.EVERYWHERE);

  /** The rights of root, who may do everything. */
  static final Rights OF_ROOT = new Rights(true, List.of());

  static final Rights NONE = new Rights(false, List.of());

  private final boolean root;
  private final Map<Privilege, List<PathPattern>> patterns = new EnumMap<>(Privilege.class);

  private Rights(boolean root, Collection<Grants> grants) {
    this.root = root;
    for (Grants some : grants) {
      some.byPath()
          .forEach(
              (path, privileges) -> {
                PathPattern pattern = PathPattern.parse(path);
                for (Privilege privilege : privileges) {
                  patterns.computeIfAbsent(privilege, one -> new ArrayList<>()).add(pattern);
                }
              });
    }
  }

  static Rights of(Collection<Grants> grants) {
    return new Rights(false, grants);
  }

  boolean root() {
    return root;
  }

  /** Whether the user has the privilege for all paths. */
  public boolean everywhere(Privilege privilege) {
    return root || on(privilege).contains(EVERYWHERE);
  }

  /** Whether the user has the privilege for all that {@code asked} matches. */
  public boolean cover(Privilege privilege, PathPattern asked) {
    return everywhere(privilege)
        || on(privilege).stream().anyMatch(pattern -> pattern.includes(asked));
  }

  /** Whether the user has the privilege for something that {@code asked} could match. */
  public boolean reach(Privilege privilege, PathPattern asked) {
    return everywhere(privilege)
        || on(privilege).stream().anyMatch(pattern -> pattern.overlaps(asked));
  }

  /**
   * Whether the user has the privilege for something at or below a node that {@code asked} matches.
   */
  boolean reachBelow(Privilege privilege, PathPattern asked) {
    List<String> below = new ArrayList<>(asked.nodes());
    below.add("**");
    return reach(privilege, asked) || reach(privilege, PathPattern.of(below));
  }

  /** Returns whether a grant of the privilege covers only some series of a device. */
  boolean splitsDevices(Privilege privilege) {
    return !everywhere(privilege)
        && on(privilege).stream()
            .map(PathPattern::lastNode)
            .anyMatch(last -> !last.equals("*") && !last.equals("**"));
  }

  /** Returns the patterns on which the privilege was granted. */
  List<PathPattern> on(Privilege privilege) {
    return patterns.getOrDefault(privilege, List.of());
  }
}
