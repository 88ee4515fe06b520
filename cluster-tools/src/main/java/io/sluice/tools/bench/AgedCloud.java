package io.sluice.tools.bench;

import io.sluice.tools.local.LocalNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Builds the scale model of a cloud with years of data. Each site is a database with 100 devices of
 * ten series. The node stores its first and its last day, and {@code bench-history} adds the files
 * between them. The series s9 of each device is a setpoint, which has only a point of the first
 * day. The series {@link #CHARTED} has a reading per second for the last year.
 */
final class AgedCloud {
  /** The command {@code bench-history} ages only the databases with this prefix. */
  static final String SITE_PREFIX = "root.bench_aged_";

  static final String CHARTED_DEVICE = "plant.d0";
  static final String CHARTED_MEASUREMENT = "s0";
  static final String CHARTED = CHARTED_DEVICE + "." + CHARTED_MEASUREMENT;

  /** Queries of this device load classes without reading the files of a site. */
  static final String WARM_UP_DEVICE = "root.warmup.d";

  static final double SETPOINT = 72.5;
  static final double LATEST = 21.25;

  /** As many as {@code bench-history} adds. */
  private static final int FILES_PER_DAY = 3;

  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

  private final ServerPair servers;
  private final int sites;
  private final int days;
  private final long endMs = (System.currentTimeMillis() / DAY_MS - 1) * DAY_MS;

  AgedCloud(ServerPair servers, int sites, int days) {
    this.servers = servers;
    this.sites = sites;
    this.days = days;
  }

  int sites() {
    return sites;
  }

  int chartedDays() {
    return Math.min(365, days);
  }

  long chartStartMs() {
    return endMs - chartedDays() * DAY_MS;
  }

  /** Returns when the running node has all files and their rollups. */
  void build(YearsTable table) throws Exception {
    writeFirstAndLastDay();
    LocalNode node = servers.node();
    node.stop();
    System.err.printf(
        Locale.ROOT,
        "Writing %,d sparse files and their rollups%n",
        (long) sites * days * FILES_PER_DAY);
    node.maintain("bench-history", "--days=" + days, "--days-with-readings=" + chartedDays());
    node.start();
    table.add(
        String.format(Locale.ROOT, "Thousands of files of %d sites after %,d days", sites, days),
        node.tsFiles().size() / 1e3);
  }

  private void writeFirstAndLastDay() throws Exception {
    try (BenchClient client = servers.connect()) {
      client.execute("CREATE TIMESERIES " + WARM_UP_DEVICE + ".s0 FLOAT");
      client.execute(
          "INSERT INTO %s(time, s0) VALUES (%s, 1.5)".formatted(WARM_UP_DEVICE, endMs - 1));
      for (int site = 0; site < sites; site++) {
        client.execute("CREATE TIMESERIES %s%s.%s FLOAT".formatted(SITE_PREFIX, site, CHARTED));
        writeRows(client, site, endMs - days * DAY_MS - 1, SETPOINT, 9, 10);
      }
      client.flush();
      // Each added file needs an index of the log that the sites share.
      for (int file = 0; file < days * FILES_PER_DAY; file++) {
        client.execute(
            "INSERT INTO %s%s.plant.d1(time, s0) VALUES (%s, %s)"
                .formatted(SITE_PREFIX, file % sites, endMs, LATEST));
      }
      for (int site = 0; site < sites; site++) {
        writeRows(client, site, endMs, LATEST, 0, 9);
      }
      client.flush();
    }
  }

  /** Writes a value to some series of each device, except to {@link #CHARTED}. */
  private static void writeRows(
      BenchClient client, int site, long timeMs, double value, int fromSeries, int toSeries)
      throws Exception {
    List<String> devices = new ArrayList<>();
    List<List<String>> names = new ArrayList<>();
    for (int device = 0; device < Plant.DEVICES; device++) {
      devices.add(SITE_PREFIX + site + ".plant.d" + device);
      names.add(
          IntStream.range(Math.max(fromSeries, device == 0 ? 1 : 0), toSeries)
              .mapToObj(series -> "s" + series)
              .toList());
    }
    client
        .session()
        .insertRecords(
            devices,
            Collections.nCopies(devices.size(), timeMs),
            names,
            names.stream().map(one -> Collections.nCopies(one.size(), TSDataType.DOUBLE)).toList(),
            names.stream().map(one -> Collections.<Object>nCopies(one.size(), value)).toList());
  }
}
