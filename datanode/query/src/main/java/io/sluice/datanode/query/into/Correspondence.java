package io.sluice.datanode.query.into;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.sql.statement.SelectInto.Target;
import java.util.ArrayList;
import java.util.List;

/**
 * Assigns the columns of a query to target series: one to one in the order of both, or by
 * placeholders. Ambiguous statements are refused, by the rules of IoTDB's documentation.
 */
final class Correspondence {
  /**
   * Limit for the columns of all devices together, each of which takes memory and a line of the
   * answer.
   */
  private static final int COPIES_MAX = 200_000;

  private final List<Target> targets;
  private final boolean devicesVary;

  Correspondence(List<Target> targets) {
    this.targets = targets;
    this.devicesVary = targets.stream().anyMatch(target -> Placeholders.in(target.device()));
  }

  /** For rows with a column for each series or expression. */
  List<Copy> byTime(List<ResultColumn> columns) throws StatusException {
    boolean namesVary = targets.stream().anyMatch(target -> Placeholders.in(target.measurements()));
    if (devicesVary) {
      requireSeries(columns);
    }
    if (namesVary) {
      require(
          targets.stream().allMatch(target -> target.measurements().size() == 1),
          "if a measurement is a placeholder, each target must have exactly one measurement");
      require(
          !devicesVary || targets.size() == 1,
          "if both the device and the measurement are placeholders, only one target"
              + " is allowed");
    }
    List<Copy> copies = new ArrayList<>();
    if (namesVary && targets.size() == 1) {
      for (ResultColumn column : columns) {
        copies.add(copy(null, column, targets.get(0), targets.get(0).measurements().get(0)));
      }
      return copies;
    }
    int wanted = targets.stream().mapToInt(target -> target.measurements().size()).sum();
    require(
        wanted == columns.size(),
        "the query has %d columns, and there are %d target series"
            .formatted(columns.size(), wanted));
    for (Target target : targets) {
      for (String measurement : target.measurements()) {
        copies.add(copy(null, columns.get(copies.size()), target, measurement));
      }
    }
    return copies;
  }

  /**
   * For rows of one device after the other.
   *
   * @param columns without that of the device
   */
  List<Copy> byDevice(List<String> devices, List<ResultColumn> columns) throws StatusException {
    if (devicesVary) {
      require(targets.size() == 1, "if the device is a placeholder, only one target is allowed");
    } else {
      require(
          targets.size() == devices.size(),
          "the query has %d devices, and there are %d targets"
              .formatted(devices.size(), targets.size()));
    }
    require(
        (long) devices.size() * columns.size() <= COPIES_MAX,
        "%d devices with %d columns exceed the limit of %d series"
            .formatted(devices.size(), columns.size(), COPIES_MAX));
    List<Copy> copies = new ArrayList<>();
    for (int i = 0; i < devices.size(); i++) {
      Target target = targets.get(devicesVary ? 0 : i);
      List<String> measurements = target.measurements();
      boolean namesVary = Placeholders.in(measurements);
      if (namesVary) {
        require(
            measurements.size() == 1,
            "a target with a measurement placeholder cannot have other measurements");
      } else {
        require(
            measurements.size() == columns.size(),
            "the query has %d columns, and %s has %d measurements"
                .formatted(columns.size(), String.join(".", target.device()), measurements.size()));
      }
      for (int j = 0; j < columns.size(); j++) {
        String measurement = measurements.get(namesVary ? 0 : j);
        copies.add(copy(devices.get(i), columns.get(j), target, measurement));
      }
    }
    return copies;
  }

  private static Copy copy(String device, ResultColumn column, Target target, String measurement)
      throws StatusException {
    List<String> path = new ArrayList<>();
    List<String> source = new ArrayList<>();
    if (device != null) {
      source.addAll(PathPattern.split(device));
      path.addAll(source);
      if (column.series() != null) {
        path.add(column.series());
      }
    } else if (column.series() != null) {
      path.addAll(PathPattern.split(column.series()));
      source.addAll(path.subList(0, path.size() - 1));
    }
    // With ALIGN BY DEVICE, the columns of a device must have the same target device.
    List<String> nodes =
        Placeholders.device(target.device(), source, device == null ? path : source);
    String alias = column.name().equals(column.unnamed()) ? null : column.name();
    boolean aliased = alias != null && Placeholders.isSame(measurement);
    if (aliased) {
      require(
          !alias.isEmpty()
              && !alias.equalsIgnoreCase("time")
              && !alias.equalsIgnoreCase("timestamp"),
          "the alias '%s' cannot be a target measurement".formatted(alias));
    } else if (Placeholders.in(List.of(measurement))) {
      requireSeries(List.of(column));
    }
    String name = Placeholders.measurement(measurement, path, alias);
    require(
        nodes.size() > 1 && nodes.get(0).equals("root"),
        String.join(".", nodes) + " cannot be a device");
    var copy = new Copy(device, column, String.join(".", nodes), target.aligned(), name);
    boolean computed = !column.unnamed().equals(column.series());
    require(
        !computed
            || aliased
            || !Placeholders.isSame(measurement)
            || !copy.path().equals(String.join(".", path)),
        column.unnamed()
            + " would overwrite its own series. Choose another device or measurement.");
    require(!PathPattern.parse(copy.path()).hasWildcard(), Placeholders.COMBINED_NODE);
    return copy;
  }

  private static void requireSeries(List<ResultColumn> columns) throws StatusException {
    for (ResultColumn column : columns) {
      require(
          column.series() != null,
          "a placeholder requires a column that comes from one series, and %s does not"
              .formatted(column.unnamed()));
    }
  }

  private static void require(boolean holds, String otherwise) throws StatusException {
    if (!holds) {
      throw new StatusException(StatusCode.SEMANTIC_ERROR, "SELECT INTO: " + otherwise);
    }
  }
}
