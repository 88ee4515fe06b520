package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Permission;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The privileges that a statement or a client call needs. Immutable. */
public final class Need {
  /** Allowed for every logged-in user. */
  public static final Need NOTHING = new Need(Operation.READ_POINTS, (rights, schema) -> {});

  /** Allowed for root only. */
  public static final Need ROOT =
      new Need(
          Operation.READ_POINTS,
          (rights, schema) -> {
            if (!rights.root()) {
              throw refused("only root may do this");
            }
          });

  /** The privileges whose statements accept an alias in place of a measurement. */
  static final Set<Permission> THROUGH_ALIASES =
      Set.of(
          Operation.WRITE_POINTS,
          Operation.DELETE_POINTS,
          Operation.DROP_SERIES,
          Privilege.ALTER_TIMESERIES);

  private static final List<PathPattern> ALL_PATHS = List.of(PathPattern.parse("root.**"));

  private final List<Permission> visibility;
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
  interface Check {
    void of(Rights rights, SchemaLookup schema) throws StatusException;
  }

  private Need(List<Permission> visibility, Check check) {
    this.visibility = visibility;
    this.check = check;
  }

  Need(Permission privilege, Check check) {
    this(List.of(privilege), check);
  }

  /** Returns the permissions that a series needs, all of them, to be visible to the statement. */
  public List<Permission> visibility() {
    return visibility;
  }

  /**
   * @throws StatusException 803 when the rights do not suffice
   */
  public void check(Rights rights, SchemaLookup schema) throws StatusException {
    check.of(rights, schema);
  }

  /** Needs both; series are visible with this one's privilege. */
  public Need and(Need other) {
    return new Need(
        visibility,
        (rights, schema) -> {
          check(rights, schema);
          other.check(rights, schema);
        });
  }

  /**
   * Needs this, or else what a user with the privileges of IoTDB 1.3 and later may have instead.
   */
  Need orModern(Need other) {
    return new Need(
        visibility,
        (rights, schema) -> {
          try {
            check(rights, schema);
          } catch (StatusException e) {
            if (e.code() != StatusCode.NO_PERMISSION || !rights.modern()) {
              throw e;
            }
            other.check(rights, schema);
          }
        });
  }

  /** Needs a privilege that does not depend on paths. */
  public static Need of(Permission privilege) {
    return new Need(
        privilege,
        (rights, schema) -> {
          if (!rights.everywhere(privilege)) {
            throw missing(rights.remedy(privilege));
          }
        });
  }

  /** Needs the permission for at least one path; the others are invisible. */
  static Need anywhere(Permission permission) {
    return new Need(
        permission,
        (rights, schema) -> {
          if (!rights.reach(permission, ALL_PATHS.get(0))) {
            throw missing(rights.remedy(permission));
          }
        });
  }

  /** Needs the privilege for all that the patterns match. */
  public static Need on(Permission privilege, Paths paths) {
    return on(privilege, () -> ALL_PATHS, paths);
  }

  /**
   * Needs the privilege for all that the patterns match.
   *
   * @param wider patterns that include all series of the devices concerned: if they are allowed,
   *     the others and their aliases need not be checked
   */
  private static Need on(Permission privilege, Paths wider, Paths paths) {
    return new Need(
        privilege,
        (rights, schema) -> {
          if (covers(rights, privilege, wider)) {
            return;
          }
          List<PathPattern> named = paths.get();
          for (PathPattern path : named) {
            if (!rights.cover(privilege, path)) {
              throw missing(rights.remedy(privilege, path));
            }
          }
          if (THROUGH_ALIASES.contains(privilege)) {
            checkAliases(privilege, named, rights, schema);
          }
        });
  }

  private static boolean covers(Rights rights, Permission permission, Paths paths)
      throws StatusException {
    return rights.everywhere(permission)
        || paths.get().stream().allMatch(path -> rights.cover(permission, path));
  }

  /** Needs to write to the series, and to create those that do not exist. */
  public static Need writing(Paths series) {
    return writing(() -> ALL_PATHS, series);
  }

  /**
   * Needs to write to the series, and to create those that do not exist.
   *
   * @param devices patterns of all series of the devices concerned, which are faster to check
   */
  public static Need writing(Paths devices, Paths series) {
    Need points = on(Operation.WRITE_POINTS, devices, series);
    return new Need(
        Operation.WRITE_POINTS,
        (rights, schema) -> {
          if (covers(rights, Privilege.INSERT_TIMESERIES, devices)) {
            return;
          }
          points.check(rights, schema);
          if (!covers(rights, Operation.AUTO_CREATE_SERIES, devices)) {
            checkNewSeries(rights, schema, series.get());
          }
          checkDatabases(rights, schema, series);
        });
  }

  /** Needs to write to something below a path. */
  public static Need writingBelow(PathPattern path) {
    return seeing(Operation.WRITE_POINTS, () -> List.of(path.child("**")));
  }

  /** Needs to create the series, and their database if it does not exist. */
  public static Need creatingSeries(Paths series) {
    return on(Privilege.CREATE_TIMESERIES, series)
        .and(
            new Need(
                Operation.AUTO_CREATE_DATABASE,
                (rights, schema) -> checkDatabases(rights, schema, series)));
  }

  private static void checkNewSeries(Rights rights, SchemaLookup schema, List<PathPattern> series)
      throws StatusException {
    // The first write to a device with a template creates all series of the template.
    UnaryOperator<PathPattern> created = path -> schema.hasTemplate(path) ? siblings(path) : path;
    List<PathPattern> mustExist =
        series.stream()
            .filter(path -> !rights.cover(Privilege.INSERT_TIMESERIES, path))
            .filter(path -> !rights.cover(Operation.AUTO_CREATE_SERIES, created.apply(path)))
            .toList();
    Optional<PathPattern> absent = schema.firstMissing(mustExist).map(created);
    if (absent.isPresent()) {
      throw missing(
          rights.remedy(Operation.AUTO_CREATE_SERIES, absent.get()) + " to create the series");
    }
  }

  private static void checkDatabases(Rights rights, SchemaLookup schema, Paths series)
      throws StatusException {
    if (rights.everywhere(Operation.AUTO_CREATE_DATABASE)) {
      return;
    }
    Set<PathPattern> checked = new HashSet<>();
    for (PathPattern path : series.get()) {
      if (!rights.cover(Operation.AUTO_CREATE_DATABASE, path)
          && checked.add(siblings(path))
          && schema.databaseOf(path).isEmpty()) {
        throw missing(
            rights.remedy(Operation.AUTO_CREATE_DATABASE, path)
                + " to create the database of "
                + path);
      }
    }
  }

  /** Needs to activate or deactivate templates on the devices. */
  public static Need applyingTemplates(List<PathPattern> devices) {
    return on(Privilege.APPLY_TEMPLATE, () -> devices)
        .orModern(
            on(
                Privilege.WRITE_SCHEMA,
                () -> devices.stream().map(device -> PathPattern.parse(device + ".*")).toList()));
  }

  /** An alias stands for a series of the same device, so a privilege for the device suffices. */
  private static void checkAliases(
      Permission privilege, List<PathPattern> paths, Rights rights, SchemaLookup schema)
      throws StatusException {
    List<PathPattern> doubtful =
        paths.stream().filter(path -> !rights.cover(privilege, siblings(path))).toList();
    for (Map.Entry<String, PathPattern> alias : schema.resolveAliases(doubtful).entrySet()) {
      if (!rights.cover(privilege, alias.getValue())) {
        throw missing(
            rights.remedy(privilege) + " on the series that has the alias " + alias.getKey());
      }
    }
  }

  private static PathPattern siblings(PathPattern path) {
    return path.sibling("*");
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
        Operation.WRITE_POINTS,
        (rights, schema) -> {
          if (!rights.everywhere(Operation.ALTER_TEMPLATE)
              && !created.stream()
                  .allMatch(path -> rights.cover(Privilege.INSERT_TIMESERIES, path))) {
            throw missing(
                ("%s: the write would add measurement %s to template %s, which also"
                        + " applies to devices that the user may not write to")
                    .formatted(rights.remedy(Operation.ALTER_TEMPLATE), measurement, template));
          }
        });
  }

  /** Needs to read the points of something that each pattern matches; the rest is invisible. */
  public static Need reading(Paths paths) {
    return seeing(Operation.READ_POINTS, paths);
  }

  /** Needs to list and to read something that the pattern matches; the rest is invisible. */
  public static Need listingReadable(PathPattern pattern) {
    return reading(() -> List.of(pattern))
        .and(seeing(Operation.LIST_SERIES, () -> List.of(pattern)))
        .hidingWithout(Operation.LIST_SERIES);
  }

  /** Needs the permission for something that each pattern matches; the rest is invisible. */
  public static Need seeing(Permission permission, Paths paths) {
    return new Need(
        permission,
        (rights, schema) -> {
          if (rights.everywhere(permission)) {
            return;
          }
          for (PathPattern path : paths.get()) {
            if (!rights.reach(permission, path)) {
              throw missing(rights.remedy(permission, path));
            }
          }
        });
  }

  /** Also hides the series for which the user lacks this permission. */
  Need hidingWithout(Permission permission) {
    return new Need(Stream.concat(visibility.stream(), Stream.of(permission)).toList(), check);
  }

  /** Needs the permission for something at or below the nodes that each pattern matches. */
  static Need seeingBelow(Permission permission, List<List<String>> patterns) {
    return new Need(
        permission,
        (rights, schema) -> {
          for (List<String> nodes : patterns) {
            PathPattern pattern = PathPattern.of(nodes);
            if (!rights.reachBelow(permission, pattern)) {
              throw missing(rights.remedy(permission, pattern));
            }
          }
        });
  }

  static StatusException missing(String privilege) {
    return refused("please add privilege " + privilege);
  }

  private static StatusException refused(String why) {
    return new StatusException(
        StatusCode.NO_PERMISSION, "No permissions for this operation, " + why);
  }
}
