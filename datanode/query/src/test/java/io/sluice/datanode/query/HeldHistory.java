package io.sluice.datanode.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A seeded history of two collectors with two pumps each, and its held values as an array with one
 * entry for each millisecond.
 */
public final class HeldHistory {
  public static final int END = 3_000;
  public static final List<String> PUMPS =
      List.of("root.s0.plc.p0", "root.s0.plc.p1", "root.s1.plc.p0", "root.s1.plc.p1");

  private static final Map<String, String> TYPES =
      new TreeMap<>(Map.of("x", "DOUBLE", "y", "INT32", "running", "BOOLEAN", "state", "TEXT"));
  private static final List<String> SHARED =
      List.of("root.s1.plc.@quality", "root.s1.plc.p0.@quality");
  private static final List<Integer> UNKNOWN = List.of(0, 500, 24, 68, -2_147_483_126, 0x408F_0000);
  private static final List<Integer> KNOWN = List.of(64, 192, 216, 0x4000_0104);

  private final Random random;
  private final Map<String, NavigableMap<Integer, Object>> series = new TreeMap<>();
  private final List<String> statements = new ArrayList<>();

  private boolean deletesValues = true;

  public HeldHistory(long seed) {
    this.random = new Random(seed);
    for (String pump : PUMPS) {
      TYPES.forEach(
          (name, type) -> {
            create(pump + "." + name, type);
            if (random.nextInt(4) > 0) {
              create(pump + "." + name + "@quality", "INT32");
            }
          });
    }
    for (String source : List.of("root.s0.plc", "root.s0.plc.p1", "root.s1.plc")) {
      create(source + ".@online", "BOOLEAN");
    }
    create("root.s0.plc.@sequence", "INT64");
    SHARED.forEach(path -> create(path, "INT32"));
  }

  /** Deletes only gap series, because a DataNode adds points when it deletes held values. */
  public HeldHistory keepingValues() {
    deletesValues = false;
    return this;
  }

  private void create(String path, String type) {
    series.put(path, new TreeMap<>());
    statements.add("CREATE TIMESERIES " + path + " WITH DATATYPE=" + type);
  }

  /** Adds late points, overwrites and deletions, and returns the statements since the last call. */
  public List<String> advance() {
    for (String path : series.keySet()) {
      String name = path.substring(path.lastIndexOf('.') + 1);
      if (TYPES.containsKey(name)) {
        addValues(path, name);
      } else if (name.equals("@sequence")) {
        insert(path, Map.of(END / 2 + random.nextInt(END * 2 / 3), 1));
      } else {
        addMarks(path, name);
      }
      if (random.nextInt(6) == 0) {
        int from = random.nextInt(END);
        int to = from + random.nextInt(END / 3);
        if (deletesValues || !TYPES.containsKey(name)) {
          series.get(path).subMap(from, true, to, true).clear();
          statements.add(
              "DELETE FROM %s WHERE time >= %d AND time <= %d".formatted(path, from, to));
        }
      }
    }
    List<String> all = List.copyOf(statements);
    statements.clear();
    return all;
  }

  private void addValues(String path, String name) {
    Map<Integer, Object> values = new TreeMap<>();
    Map<Integer, Object> qualities = new TreeMap<>();
    for (int left = random.nextInt(12) == 0 ? END : random.nextInt(12); left > 0; left--) {
      int time = time();
      values.put(
          time,
          switch (name) {
            case "x" ->
                random.nextInt(left > 12 ? 500 : 5) == 0 ? Double.NaN : random.nextInt(400) / 4.0;
            case "y" -> random.nextInt(9);
            case "running" -> random.nextBoolean();
            default -> "s" + random.nextInt(3);
          });
      qualities.put(time, random.nextInt(200) < 190 || left > 12 ? 192 : any(UNKNOWN));
    }
    insert(path, values);
    if (series.containsKey(path + "@quality")) {
      insert(path + "@quality", qualities);
    }
  }

  private void addMarks(String path, String name) {
    Map<Integer, Object> marks = new TreeMap<>();
    for (int left = random.nextInt(3); left > 0; left--) {
      int time = time();
      if (name.equals("@online")) {
        marks.put(time, false);
        marks.put(time + random.nextInt(END / 8), true);
      } else {
        marks.put(time, any(random.nextBoolean() ? UNKNOWN : KNOWN));
      }
    }
    insert(path, marks);
  }

  private int any(List<Integer> codes) {
    return codes.get(random.nextInt(codes.size()));
  }

  /** Round times make points, marks and the borders of windows coincide. */
  private int time() {
    return random.nextBoolean() ? random.nextInt(END) : 50 * random.nextInt(END / 50);
  }

  private void insert(String path, Map<Integer, Object> points) {
    if (!points.isEmpty()) {
      series.get(path).putAll(points);
      int dot = path.lastIndexOf('.');
      statements.add(
          points.entrySet().stream()
              .map(
                  one ->
                      "("
                          + one.getKey()
                          + ","
                          + (one.getValue() instanceof String text
                              ? "'" + text + "'"
                              : one.getValue())
                          + ")")
              .collect(
                  Collectors.joining(
                      ",",
                      "INSERT INTO %s(time, %s) VALUES "
                          .formatted(path.substring(0, dot), path.substring(dot + 1)),
                      "")));
    }
  }

  boolean hasPoint(String path, int time) {
    return series.get(path).containsKey(time);
  }

  /** Returns the value in each millisecond before {@link #END}, or null where it is unknown. */
  Object[] held(String path, int holdMs) {
    NavigableMap<Integer, Object> qualities =
        new TreeMap<>(series.getOrDefault(path + "@quality", new TreeMap<>()));
    SHARED.stream()
        .filter(shared -> path.startsWith(shared.replace("@quality", "")))
        .flatMap(shared -> series.get(shared).entrySet().stream())
        .filter(mark -> UNKNOWN.contains(mark.getValue()))
        .forEach(mark -> qualities.put(mark.getKey(), mark.getValue()));
    Object[] values = new Object[END];
    for (int time = 0; time < END; time++) {
      Map.Entry<Integer, Object> point = series.get(path).floorEntry(time);
      boolean known =
          point != null
              && !point.getValue().equals(Double.NaN)
              && time - point.getKey() < holdMs
              && qualities.subMap(point.getKey(), time + 1).values().stream()
                  .noneMatch(UNKNOWN::contains)
              && (point.getKey() == time || !isOffline(path, time))
              && time <= horizon(path);
      values[time] = known ? point.getValue() : null;
    }
    return values;
  }

  private boolean isOffline(String path, int time) {
    for (int dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1)) {
      NavigableMap<Integer, Object> online = series.get(path.substring(0, dot) + ".@online");
      if (online != null
          && online.floorKey(time) != null
          && online.floorEntry(time).getValue().equals(false)) {
        return true;
      }
    }
    return false;
  }

  private int horizon(String path) {
    NavigableMap<Integer, Object> sequence = series.get("root.s0.plc.@sequence");
    return path.startsWith("root.s0.") && !sequence.isEmpty() ? sequence.lastKey() : END;
  }
}
