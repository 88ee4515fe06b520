package io.sluice.tools.bench;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The data and the charts of a fleet. Each site is a database with 100 devices of ten series. One
 * series of each site has a long history, and the others have the last minute, at one reading per
 * second.
 */
public final class ChartFleet {
  static final String LATEST = "latest_of_the_fleet";

  private static final int DEVICES = 100;
  private static final int FIELDS = 10;
  private static final int WINDOW_SECONDS = 300;
  private static final int HOUR_SECONDS = 3_600;
  private static final int RECENT_SECONDS = 60;

  /** With 50 sites, all series together have a million readings in this time. */
  private static final int LINK_SECONDS = 20;

  private final int sites;
  private final int seconds;
  private final long endSecond;
  private final Random random = new Random(1);

  /** The present value of each series of each site, in hundredths. */
  private final int[][] levels;

  private final double[] historySums;
  private final double[] windowMaxima;

  /** The sum of all readings in the last {@link #LINK_SECONDS}, in hundredths. */
  private long linkSum;

  /** A query in both languages, with the number and the sum of the values that it must return. */
  record Chart(String name, String sql, String prometheusPath, int values, double sum) {}

  /** A data link, with the number of its rows and the sum of their values. */
  record Link(String name, String path, int rows, double sum) {}

  /** Receives line protocol. */
  interface Sink {
    void write(String database, CharSequence lines) throws IOException;
  }

  public ChartFleet(int sites, int hours, long nowMs) {
    this.sites = sites;
    this.seconds = hours * HOUR_SECONDS;
    // The peer does not show its newest points.
    this.endSecond = (nowMs / 1_000 / WINDOW_SECONDS - 1) * WINDOW_SECONDS;
    this.levels = new int[sites][];
    Arrays.setAll(levels, site -> random.ints(DEVICES * FIELDS, 0, 10_000).toArray());
    this.historySums = new double[sites];
    this.windowMaxima = new double[seconds / WINDOW_SECONDS];
    Arrays.fill(windowMaxima, Double.NEGATIVE_INFINITY);
  }

  void write(Sink sink) throws IOException {
    int recent = seconds - RECENT_SECONDS;
    for (int from = 0; from < recent; from += HOUR_SECONDS) {
      write(sink, from, Math.min(from + HOUR_SECONDS, recent), 1, 1);
    }
    write(sink, recent, seconds, DEVICES, FIELDS);
  }

  private void write(Sink sink, int from, int to, int devices, int fields) throws IOException {
    for (int site = 0; site < sites; site++) {
      var lines = new StringBuilder();
      for (int second = from; second < to; second++) {
        for (int device = 0; device < devices; device++) {
          appendLine(lines, site, device, fields, second);
        }
        double value = levels[site][0] / 100.0;
        historySums[site] += value;
        int window = second / WINDOW_SECONDS;
        windowMaxima[window] = Math.max(windowMaxima[window], value);
      }
      sink.write("site" + site, lines);
    }
  }

  private void appendLine(StringBuilder lines, int site, int device, int fields, int second) {
    lines.append("plant,unit=d").append(device);
    for (int field = 0; field < fields; field++) {
      int series = device * FIELDS + field;
      levels[site][series] += random.nextInt(201) - 100;
      linkSum += second < seconds - LINK_SECONDS ? 0 : levels[site][series];
      lines
          .append(field == 0 ? " s" : ",s")
          .append(field)
          .append('=')
          .append(levels[site][series] / 100.0);
    }
    // No point is on the border of a window, which the two servers assign differently.
    lines.append(' ').append(endSecond - seconds + second).append("500000000\n");
  }

  /** Returns the charts, whose sums are those of the points written so far. */
  List<Chart> charts() {
    String groupBy = " GROUP BY ([" + (endSecond - seconds) + "000, " + endSecond + "000), 5m)";
    int windows = windowMaxima.length;
    return List.of(
        new Chart(
            "averages_of_a_site",
            "SELECT avg(s0) FROM root.site0.plant.unit.d0" + groupBy,
            range("avg_over_time(plant_s0{db='site0',unit='d0'}[5m])"),
            windows,
            historySums[0] / WINDOW_SECONDS),
        new Chart(
            "averages_of_each_site",
            "SELECT avg(s0) FROM root.*.plant.unit.d0" + groupBy,
            range("avg_over_time(plant_s0{unit='d0'}[5m])"),
            windows * sites,
            Arrays.stream(historySums).sum() / WINDOW_SECONDS),
        new Chart(
            "maxima_of_the_fleet",
            "SELECT max_value(s0) FROM root.*.plant.unit.d0" + groupBy + ", LEVEL = 0",
            range("max(max_over_time(plant_s0{unit='d0'}[5m]))"),
            windows,
            Arrays.stream(windowMaxima).sum()),
        new Chart(
            LATEST,
            "SELECT LAST s1 FROM root.**",
            "/api/v1/query?query=plant_s1&time=" + endSecond,
            sites * DEVICES,
            sumOfLatest(1)));
  }

  /** Returns the data links, whose sums are those of the points written so far. */
  List<Link> links() {
    String history = "?series=root.site*.plant.unit.d0.s0" + lastSeconds(seconds);
    String recent = "?series=root.site*.**" + lastSeconds(LINK_SECONDS);
    double historySum = Arrays.stream(historySums).sum();
    int series = sites * DEVICES * FIELDS;
    return List.of(
        new Link("readings_of_a_sensor", "readings.csv" + history, sites * seconds, historySum),
        new Link(
            "readings_of_the_fleet",
            "readings.csv" + recent,
            series * LINK_SECONDS,
            linkSum / 100.0),
        new Link(
            "windows_of_a_sensor",
            "windows.csv" + history + "&every=2s",
            sites * seconds / 2,
            historySum / 2),
        new Link(
            "window_of_the_fleet",
            "windows.csv" + recent + "&every=1h",
            series,
            linkSum / 100.0 / LINK_SECONDS),
        new Link(
            "held_window_of_the_fleet",
            "windows.csv" + recent + "&every=1h&hold=true&functions=coverage",
            series,
            series),
        new Link(
            LATEST,
            "latest.csv?series=root.site*.**",
            series,
            IntStream.range(0, FIELDS).mapToDouble(this::sumOfLatest).sum()));
  }

  private String lastSeconds(int count) {
    return "&zone=Europe/Berlin&from=%s&to=%s"
        .formatted(Instant.ofEpochSecond(endSecond - count), Instant.ofEpochSecond(endSecond));
  }

  private double sumOfLatest(int field) {
    double sum = 0;
    for (int[] site : levels) {
      for (int series = field; series < site.length; series += FIELDS) {
        sum += site[series] / 100.0;
      }
    }
    return sum;
  }

  private String range(String query) {
    return "/api/v1/query_range?start=%s&end=%s&step=%s&query=%s"
        .formatted(
            endSecond - seconds + WINDOW_SECONDS,
            endSecond,
            WINDOW_SECONDS,
            URLEncoder.encode(query, StandardCharsets.UTF_8));
  }
}
