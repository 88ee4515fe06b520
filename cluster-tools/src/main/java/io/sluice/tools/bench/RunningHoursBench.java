package io.sluice.tools.bench;

import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import io.sluice.tools.local.ScratchFolder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.MeasurementSchema;

/**
 * Measures the daily running hours of one pump at each site, and the heap that a held query needs
 * for a short and a long range. Each pump reports once a minute and has an outage in each month.
 */
public record RunningHoursBench(int sites, int days, int warmUps, int runs) {
  static final String NAME = "held_running_hours";

  private static final long MINUTE_MS = 60_000;
  private static final int DAY_MINUTES = 1_440;
  private static final int OUTAGE_EVERY_MINUTES = 30 * DAY_MINUTES;
  private static final int OUTAGE_MINUTES = 90;
  private static final long START_MS = Instant.parse("2025-01-01T00:00:00Z").toEpochMilli();
  private static final int HEAP_SAMPLES = 5;

  /** Returns the lines of a table. Throws if the running hours are wrong. */
  public List<String> run(LocalNode.Launcher launcher) throws Exception {
    try (var folder = new ScratchFolder("sluice-bench");
        var cluster = new LocalCluster("cloud", folder.path(), launcher, Map.of())) {
      LocalNode node = cluster.addStandalone();
      node.start();
      try (BenchClient client =
          BenchClient.at(
              "127.0.0.1",
              cluster.clientPort(0),
              LocalSecrets.ROOT_PASSWORD,
              /* compressing= */ false)) {
        long minutes = 0;
        for (int site = 0; site < sites; site++) {
          minutes += write(client, site);
        }
        client.flush();
        node.awaitQuiet();
        check(client, minutes);
        return List.of(
            HeldKinds.heading("%d days of %d sites".formatted(days, sites), runs),
            new HeldKinds.Kind(NAME, daily("time_integral(running, 'unit'='1h')", "%s", days))
                .measure(client, warmUps, runs),
            heapLine(node, client, Math.max(1, days / 12)),
            heapLine(node, client, days));
      }
    }
  }

  /** Returns the minutes in which the pump is known to run. */
  private long write(BenchClient client, int site) throws Exception {
    String plc = "root.site" + site + ".plc";
    var random = new Random(site);
    boolean running = false;
    long minutes = 0;
    List<String> marks = new ArrayList<>();
    for (int from = 0; from < days * DAY_MINUTES; from += OUTAGE_EVERY_MINUTES) {
      int to = Math.min(from + OUTAGE_EVERY_MINUTES, days * DAY_MINUTES);
      int outage = from + random.nextInt(to - from - OUTAGE_MINUTES);
      marks.add(
          "(%d, false), (%d, true)".formatted(timeMs(outage), timeMs(outage + OUTAGE_MINUTES)));
      var tablet =
          new Tablet(
              plc + ".pump",
              List.of(new MeasurementSchema("running", TSDataType.BOOLEAN)),
              to - from);
      for (int minute = from; minute < to; minute++) {
        running ^= random.nextInt(20) == 0;
        if (minute < outage || minute >= outage + OUTAGE_MINUTES) {
          int row = tablet.getRowSize();
          tablet.addTimestamp(row, timeMs(minute));
          tablet.addValue(row, 0, running);
          minutes += running ? 1 : 0;
        }
      }
      client.session().insertTablet(tablet);
    }
    client.execute("INSERT INTO " + plc + "(time, @online) VALUES " + String.join(", ", marks));
    return minutes;
  }

  private static long timeMs(int minute) {
    return START_MS + minute * MINUTE_MS;
  }

  private static String daily(String column, String clauses, int days) {
    return "SELECT %s FROM root.*.plc.pump %s GROUP BY ([%d, %d), 1d)"
        .formatted(column, clauses, START_MS, timeMs(days * DAY_MINUTES));
  }

  private void check(BenchClient client, long minutes) throws Exception {
    String query = daily("time_integral(running, 'unit'='1m')", "HOLD", days) + ", LEVEL = 0";
    double found = 0;
    try (SessionDataSet rows = client.session().executeQueryStatement(query)) {
      while (rows.hasNext()) {
        found += rows.next().getFields().get(0).getDoubleV();
      }
    }
    if (Math.round(found) != minutes) {
      throw new WrongResultException(query + " finds " + found + " of " + minutes + " minutes");
    }
  }

  /** Samples the heap while a query that reads every point is repeated. */
  private String heapLine(LocalNode node, BenchClient client, int rangeDays) throws Exception {
    String query = daily("coverage(running)", "HOLD WHERE running", rangeDays);
    FutureTask<Long> samples =
        new FutureTask<>(
            () -> {
              long[] bytes = new long[HEAP_SAMPLES];
              for (int i = 0; i < bytes.length; i++) {
                bytes[i] = node.liveHeapBytes();
              }
              // Java skips a collection while native code decompresses a page.
              Arrays.sort(bytes);
              return bytes[bytes.length / 2];
            });
    client.rows(query);
    long idle = node.liveHeapBytes();
    new Thread(samples, "heap-samples").start();
    while (!samples.isDone()) {
      client.rows(query);
    }
    return String.format(
        Locale.ROOT,
        "Live heap while a query reads every point of %d days: %.1f MB, idle %.1f MB",
        rangeDays,
        (double) samples.get() / 1e6,
        (double) idle / 1e6);
  }
}
