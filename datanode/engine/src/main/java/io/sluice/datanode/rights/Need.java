package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.List;

/** The privileges that a statement or a client call needs. Immutable. */
public final class Need {
  /** Allowed for every logged-in user. */
  public static final Need NOTHING = new Need(Privilege.READ_TIMESERIES, rights -> {});

  /** Allowed for root only. */
  public static final Need ROOT =
      new Need(
          Privilege.READ_TIMESERIES,
          rights -> {
            if (!rights.root()) {
              throw refused("only root may do this");
            }
          });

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
    void of(Rights rights) throws StatusException;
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
  public void check(Rights rights) throws StatusException {
    check.of(rights);
  }

  /** Needs both; series are visible with this one's privilege. */
  public Need and(Need other) {
    return new Need(
        privilege,
        rights -> {
          check(rights);
          other.check(rights);
        });
  }

  /** Needs a privilege that does not depend on paths. */
  public static Need of(Privilege privilege) {
    return new Need(
        privilege,
        rights -> {
          if (!rights.everywhere(privilege)) {
            throw missing(privilege.name());
          }
        });
  }

  /** Needs the privilege for all that the patterns match. */
  public static Need on(Privilege privilege, Paths paths) {
    return on(privilege, paths, paths);
  }

  /**
   * Needs the privilege for all that the patterns match.
   *
   * @param wider patterns that include all others: if they are allowed, the others need not be
   *     checked
   */
  public static Need on(Privilege privilege, Paths wider, Paths paths) {
    return new Need(
        privilege,
        rights -> {
          if (rights.everywhere(privilege)
              || wider.get().stream().allMatch(path -> rights.cover(privilege, path))) {
            return;
          }
          for (PathPattern path : paths.get()) {
            if (!rights.cover(privilege, path)) {
              throw missing(privilege + " on " + path);
            }
          }
        });
  }

  /** Needs to read something that each pattern matches; the rest is invisible. */
  public static Need reading(Paths paths) {
    return new Need(
        Privilege.READ_TIMESERIES,
        rights -> {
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
        rights -> {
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
