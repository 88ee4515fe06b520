package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The privileges that a statement or a client call needs. Immutable. */
public final class Need {
  /** Allowed for every logged-in user. */
  public static final Need NOTHING = new Need(Privilege.READ_TIMESERIES, (rights, aliases) -> {});

  /** Allowed for root only. */
  public static final Need ROOT =
      new Need(
          Privilege.READ_TIMESERIES,
          (rights, aliases) -> {
            if (!rights.root()) {
              throw refused("only root may do this");
            }
          });

  /** The privileges whose statements accept an alias in place of a measurement. */
  static final Set<Privilege> THROUGH_ALIASES =
      EnumSet.of(
          Privilege.INSERT_TIMESERIES, Privilege.DELETE_TIMESERIES, Privilege.ALTER_TIMESERIES);

  private static final List<PathPattern> ALL_PATHS = List.of(PathPattern.parse("root.**"));

  private final Privilege privilege;
  private final Check check;

  /**
   * The paths that a call concerns. Computed only when the user does not have the privilege for all
   * paths.
   */
  @FunctionalInterface
  public interface Paths {
    List<PathPattern> get() throws StatusException;
  }

  @FunctionalInterface
  private interface Check {
    void of(Rights rights, AliasResolver aliases) throws StatusException;
  }

  private Need(Privilege privilege, Check check) {
    this.privilege = privilege;
    this.check = check;
  }

  /** The privilege that makes series visible to the statement. */
  public Privilege privilege() {
    return privilege;
  }

  /**
   * @throws StatusException 803 when the rights do not suffice
   */
  public void check(Rights rights, AliasResolver aliases) throws StatusException {
    check.of(rights, aliases);
  }

  /** Needs both; series are visible with this one's privilege. */
  public Need and(Need other) {
    return new Need(
        privilege,
        (rights, aliases) -> {
          check(rights, aliases);
          other.check(rights, aliases);
        });
  }

  /** Needs a privilege that does not depend on paths. */
  public static Need of(Privilege privilege) {
    return new Need(
        privilege,
        (rights, aliases) -> {
          if (!rights.everywhere(privilege)) {
            throw missing(privilege.name());
          }
        });
  }

  /** Needs the privilege for all that the patterns match. */
  public static Need on(Privilege privilege, Paths paths) {
    return on(privilege, () -> ALL_PATHS, paths);
  }

  /**
   * Needs the privilege for all that the patterns match.
   *
   * @param wider patterns that include all series of the devices concerned: if they are allowed,
   *     the others and their aliases need not be checked
   */
  public static Need on(Privilege privilege, Paths wider, Paths paths) {
    return new Need(
        privilege,
        (rights, aliases) -> {
          if (rights.everywhere(privilege)
              || wider.get().stream().allMatch(path -> rights.cover(privilege, path))) {
            return;
          }
          List<PathPattern> named = paths.get();
          for (PathPattern path : named) {
            if (!rights.cover(privilege, path)) {
              throw missing(privilege + " on " + path);
            }
          }
          if (THROUGH_ALIASES.contains(privilege)) {
            checkAliases(privilege, named, rights, aliases);
          }
        });
  }

  /** An alias stands for a series of the same device, so a privilege for the device suffices. */
  private static void checkAliases(
      Privilege privilege, List<PathPattern> paths, Rights rights, AliasResolver aliases)
      throws StatusException {
    List<PathPattern> doubtful =
        paths.stream().filter(path -> !rights.cover(privilege, siblings(path))).toList();
    for (Map.Entry<String, PathPattern> alias : aliases.resolve(doubtful).entrySet()) {
      if (!rights.cover(privilege, alias.getValue())) {
        throw missing(privilege + " on the series that has the alias " + alias.getKey());
      }
    }
  }

  private static PathPattern siblings(PathPattern path) {
    List<String> nodes = new ArrayList<>(path.nodes());
    nodes.set(nodes.size() - 1, "*");
    return PathPattern.of(nodes);
  }

  /**
   * Needs what a write needs to add a measurement to a template: UPDATE_TEMPLATE, or the privilege
   * to insert into every series that this can create.
   *
   * @param created patterns of the new series, for all paths on which the template is set
   */
  public static Need extendingTemplate(
      String template, String measurement, List<PathPattern> created) {
    return new Need(
        Privilege.INSERT_TIMESERIES,
        (rights, aliases) -> {
          if (!rights.everywhere(Privilege.UPDATE_TEMPLATE)
              && !created.stream()
                  .allMatch(path -> rights.cover(Privilege.INSERT_TIMESERIES, path))) {
            throw missing(
                ("UPDATE_TEMPLATE: the write would add measurement %s to template %s, which also"
                        + " applies to devices that the user may not write to")
                    .formatted(measurement, template));
          }
        });
  }

  /** Needs to read something that each pattern matches; the rest is invisible. */
  public static Need reading(Paths paths) {
    return new Need(
        Privilege.READ_TIMESERIES,
        (rights, aliases) -> {
          if (rights.everywhere(Privilege.READ_TIMESERIES)) {
            return;
          }
          for (PathPattern path : paths.get()) {
            if (!rights.reach(Privilege.READ_TIMESERIES, path)) {
              throw missing(Privilege.READ_TIMESERIES + " on " + path);
            }
          }
        });
  }

  /** Needs to read something at or below the nodes that the pattern matches. */
  public static Need readingBelow(PathPattern nodes) {
    return new Need(
        Privilege.READ_TIMESERIES,
        (rights, aliases) -> {
          if (!rights.reachBelow(Privilege.READ_TIMESERIES, nodes)) {
            throw missing(Privilege.READ_TIMESERIES + " on " + nodes);
          }
        });
  }

  private static StatusException missing(String privilege) {
    return refused("please add privilege " + privilege);
  }

  private static StatusException refused(String why) {
    return new StatusException(
        StatusCode.NO_PERMISSION, "No permissions for this operation, " + why);
  }
}
