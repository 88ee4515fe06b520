package io.sluice.it.node;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The points that were written to the archives of 0.6.0, by series and timestamp. Each device got
 * about one row a minute, and the number of a row determines its values.
 */
final class Version060Points {
  /** 2026-01-01. */
  static final long ORIGIN = 1_767_225_600_000L;

  static final String PRESS = "root.plant.press";
  static final String SITE = "root.site17";

  private final Map<String, NavigableMap<Long, Object>> series = new TreeMap<>();

  private Version060Points() {}

  /** Returns the points of the cloud's backup. */
  static Version060Points backedUp() {
    var points = new Version060Points();
    points.addPress(0, 200);
    points.addOven(SITE + ".line.oven", 200);
    for (int row = 0; row < 200; row++) {
      points.add("root.plant.meter.flow", row, row % 40 / 4.0);
      points.add("root.plant.meter.total", row, row * 5L);
    }
    return points;
  }

  /**
   * Returns the points of the killed cloud. The notes make a file large enough for a rollup. The
   * rollup is older than the deletion, the last ten rows and the overwrite.
   */
  static Version060Points ofCloud() {
    Version060Points points = backedUp();
    points.addPress(200, 730);
    for (int row = 0; row < 270; row++) {
      points.add("root.plant.notes.text", row, "x".repeat(4_000));
    }
    points.series.forEach(
        (path, values) -> values.keySet().removeIf(time -> isDeleted(path, time)));
    points.add(PRESS + ".temp", 400, 99.5);
    return points;
  }

  /** Returns the points of the killed edge, in its own paths. */
  static Version060Points ofEdge() {
    return new Version060Points().withEdge("root");
  }

  /**
   * Adds all points of the edge below a prefix. The first 200 rows of the oven were delivered. The
   * overwrite and the last ten rows of each device exist only in the edge's log.
   */
  Version060Points withEdge(String prefix) {
    addOven(prefix + ".line.oven", 610);
    addOven(prefix + ".yard.kiln", 210);
    add(prefix + ".line.oven.temp", 100, 99.5);
    return this;
  }

  /** Returns whether the cloud has deleted a point, which its TsFiles can still contain. */
  static boolean isDeleted(String path, long time) {
    return path.startsWith(PRESS) && time >= timeOf(300) && time < timeOf(310);
  }

  Map<String, NavigableMap<Long, Object>> bySeries() {
    return series;
  }

  private void addPress(int start, int end) {
    for (int row = start; row < end; row++) {
      addOvenRow(PRESS, row);
      add(PRESS + ".noise", row, row / 7.0);
      add(PRESS + ".pressure", row, row * 13 % 64 / 4f);
      add(PRESS + ".strokes", row, row % 500 * 3L);
      add(PRESS + ".running", row, row % 11 < 8);
      if (row % 7 != 0) {
        add(PRESS + ".speed", row, row % 90 - 45);
      }
    }
  }

  private void addOven(String device, int rows) {
    for (int row = 0; row < rows; row++) {
      addOvenRow(device, row);
    }
  }

  private void addOvenRow(String device, int row) {
    add(device + ".temp", row, (200 + row * 37 % 101) / 10.0);
    add(device + ".state", row, "step " + row % 5);
  }

  private void add(String path, int row, Object value) {
    series.computeIfAbsent(path, _ -> new TreeMap<>()).put(timeOf(row), value);
  }

  private static long timeOf(int row) {
    return ORIGIN + row * 60_000L + row * row % 997;
  }
}
