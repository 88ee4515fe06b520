package io.sluice.tools.bench;

import io.sluice.common.file.ProcessIo;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.iotdb.isession.SessionDataSet;

/** Measures the idle load of an {@link AgedCloud}, and its queries after a start. */
final class AgedQueries {
  private static final long WINDOW_MS = TimeUnit.HOURS.toMillis(9);
  private static final int POINTS_PER_WINDOW = (int) (WINDOW_MS / 1_000);

  /** The clock of CPU time has steps of 10 ms, so short queries are measured together. */
  private static final int LAST_REPEATS = 10;

  private final AgedCloud cloud;
  private final ServerPair servers;
  private final LocalNode node;
  private final Map<String, Samples> results = new LinkedHashMap<>();

  /** The minimum, the maximum and the average of each window, computed from the raw points. */
  private final DoubleSummaryStatistics chart = new DoubleSummaryStatistics();

  private final DoubleSummaryStatistics rawPoints = new DoubleSummaryStatistics();
  private float lastCharted;

  private record Samples(List<Double> own, List<Double> peer) {}

  private record Cost(double cpuSeconds, double readMb) {}

  AgedQueries(AgedCloud cloud, ServerPair servers) {
    this.cloud = cloud;
    this.servers = servers;
    this.node = servers.node();
  }

  void measure(YearsTable table, int rounds, int idleSeconds) throws Exception {
    System.err.println("Reading the raw points of the chart");
    readRawPoints();
    node.awaitQuiet();
    table.add("Idle node, cores", idleCores(idleSeconds));
    for (int round = 1; round <= rounds; round++) {
      System.err.printf("Queries after a start, round %d of %d%n", round, rounds);
      restart();
      measureLatestValues();
      measureCharts();
      measureHeldDays();
      restart();
      measureExplorer();
    }
    results.forEach((title, samples) -> table.add(title, samples.own(), samples.peer()));
  }

  private void restart() throws Exception {
    node.stop();
    long startNs = System.nanoTime();
    node.start();
    samples("Start, s").own().add(Figures.secondsSince(startNs));
    node.awaitQuiet();
    servers.http().query(chartOf(AgedCloud.WARM_UP_DEVICE));
    servers.http().query("SELECT LAST * FROM " + AgedCloud.WARM_UP_DEVICE);
  }

  private void measureExplorer() throws Exception {
    var explorer = new AgedExplorer(cloud, servers.http());
    samples("Explore: a search, ms").own().add(explorer.searchMs());
    String title = "Explore: %s days at %s sites".formatted(cloud.chartedDays(), cloud.sites());
    samples(title + ", cold, s").own().add(explorer.chartSeconds(rawPoints));
    samples(title + ", repeated, s").own().add(explorer.chartSeconds(rawPoints));
  }

  /** Also copies the points to the peer. */
  private void readRawPoints() throws Exception {
    long points = 0;
    try (BenchClient client = servers.connect();
        SessionDataSet result =
            client
                .session()
                .executeQueryStatement(
                    "SELECT " + AgedCloud.CHARTED_MEASUREMENT + " FROM " + chartedDevice("0"))) {
      SessionDataSet.DataIterator rows = result.iterator();
      for (int count = readWindow(rows); count > 0; count = readWindow(rows)) {
        points += count;
      }
    }
    if (points != TimeUnit.DAYS.toSeconds(cloud.chartedDays())) {
      throw new WrongResultException("the series of the chart has " + points + " points");
    }
    if (servers.peer().isPresent()) {
      servers.peer().get().merge(points);
    }
  }

  private int readWindow(SessionDataSet.DataIterator rows) throws Exception {
    long[] timesMs = new long[POINTS_PER_WINDOW];
    List<Float> values = new ArrayList<>();
    while (values.size() < POINTS_PER_WINDOW && rows.next()) {
      timesMs[values.size()] = rows.getLong(1);
      lastCharted = rows.getFloat(2);
      values.add(lastCharted);
    }
    if (!values.isEmpty()) {
      DoubleSummaryStatistics window = values.stream().mapToDouble(v -> v).summaryStatistics();
      chart.accept(window.getMin());
      chart.accept(window.getMax());
      chart.accept(window.getAverage());
      rawPoints.combine(window);
      if (servers.peer().isPresent()) {
        servers.peer().get().write("s0", "d0", Arrays.copyOf(timesMs, values.size()), values);
      }
    }
    return values.size();
  }

  private double idleCores(int seconds) throws InterruptedException {
    double before = node.cpuSeconds();
    long startNs = System.nanoTime();
    TimeUnit.SECONDS.sleep(seconds);
    return (node.cpuSeconds() - before) / Figures.secondsSince(startNs);
  }

  private void measureCharts() throws Exception {
    String one = "Chart of one series over %s days, cold".formatted(cloud.chartedDays());
    Cost cost = costOf(chartOf(chartedDevice("0")), 1, chart.getCount(), chart.getSum());
    samples(one + ", MB read").own().add(cost.readMb());
    samples(one + ", CPU s").own().add(cost.cpuSeconds());
    if (servers.peer().isPresent()) {
      samples(one + ", CPU s").peer().add(chartCpuSeconds(servers.peer().get()));
    }

    String all = "The same for %s sites".formatted(cloud.sites());
    String query = chartOf(chartedDevice("*"));
    long count = cloud.sites() * chart.getCount();
    double sum = cloud.sites() * chart.getSum();
    cost = costOf(query, 1, count, sum);
    samples(all + ", cold, MB read").own().add(cost.readMb());
    samples(all + ", cold, CPU s").own().add(cost.cpuSeconds());
    samples(all + ", repeated, CPU s").own().add(costOf(query, 1, count, sum).cpuSeconds());
  }

  private void measureHeldDays() throws Exception {
    String title = "Daily integrals with `HOLD` for %s sites".formatted(cloud.sites());
    String query =
        "SELECT time_integral(%s, 'unit'='1d') FROM %s HOLD GROUP BY ([%s, %s), 1d)"
            .formatted(
                AgedCloud.CHARTED_MEASUREMENT,
                chartedDevice("*"),
                cloud.chartStartMs(),
                cloud.chartStartMs() + TimeUnit.DAYS.toMillis(cloud.chartedDays()));
    Cost cost =
        costOf(
            query,
            1,
            (long) cloud.sites() * cloud.chartedDays(),
            cloud.sites() * rawPoints.getSum() / (double) TimeUnit.DAYS.toSeconds(1));
    samples(title + ", MB read").own().add(cost.readMb());
    samples(title + ", CPU s").own().add(cost.cpuSeconds());
  }

  /** Reads the last site, so that the first stays cold for its chart. */
  private void measureLatestValues() throws Exception {
    String title = "`SELECT LAST` of a site with 100 setpoints of its first day";
    String query = "SELECT LAST * FROM " + AgedCloud.SITE_PREFIX + (cloud.sites() - 1) + ".**";
    int series = Plant.DEVICES * Plant.SERIES_PER_DEVICE;
    double sum =
        Plant.DEVICES * AgedCloud.SETPOINT
            + (series - Plant.DEVICES - 1) * AgedCloud.LATEST
            + lastCharted;
    Cost cost = costOf(query, 1, series, sum);
    samples(title + ", cold, MB read").own().add(cost.readMb());
    samples(title + ", cold, CPU s").own().add(cost.cpuSeconds());
    samples(title + ", repeated, CPU s")
        .own()
        .add(costOf(query, LAST_REPEATS, series, sum).cpuSeconds());
  }

  /** Returns the mean cost of a query, whose values must have the given number and sum. */
  private Cost costOf(String query, int repeats, long count, double sum) throws Exception {
    List<byte[]> answers = new ArrayList<>();
    long bytesBefore = ProcessIo.of(node.pid()).readBytes();
    double cpuBefore = node.cpuSeconds();
    while (answers.size() < repeats) {
      answers.add(servers.http().query(query));
    }
    var cost =
        new Cost(
            (node.cpuSeconds() - cpuBefore) / repeats,
            (double) (ProcessIo.of(node.pid()).readBytes() - bytesBefore) / 1e6 / repeats);
    for (byte[] answer : answers) {
      check(query, answer, count, sum);
    }
    return cost;
  }

  private double chartCpuSeconds(Peer peer) throws IOException, WrongResultException {
    String query = "aggr_over_time(('min_over_time','max_over_time','avg_over_time'), s0[9h])";
    double before = peer.cpuSeconds();
    byte[] answer =
        peer.http()
            .post(
                "/api/v1/query_range?start=%s&end=%s&step=9h&query=%s"
                    .formatted(
                        (cloud.chartStartMs() + WINDOW_MS) / 1_000,
                        chartEndMs() / 1_000,
                        URLEncoder.encode(query, StandardCharsets.UTF_8)),
                "");
    double seconds = peer.cpuSeconds() - before;
    check(query, answer, chart.getCount(), chart.getSum());
    return seconds;
  }

  /** The decimal text of a FLOAT differs from its value by up to half of its last bit. */
  private static void check(String query, byte[] answer, long count, double sum)
      throws IOException, WrongResultException {
    LocalHttp.check(query, answer, count, sum, 1e-6);
  }

  private String chartOf(String device) {
    return "SELECT min_value(%1$s), max_value(%1$s), avg(%1$s) FROM %2$s GROUP BY ([%3$s, %4$s), 9h)"
        .formatted(AgedCloud.CHARTED_MEASUREMENT, device, cloud.chartStartMs(), chartEndMs());
  }

  private long chartEndMs() {
    return cloud.chartStartMs() + chart.getCount() / 3 * WINDOW_MS;
  }

  private static String chartedDevice(String site) {
    return AgedCloud.SITE_PREFIX + site + "." + AgedCloud.CHARTED_DEVICE;
  }

  private Samples samples(String title) {
    return results.computeIfAbsent(
        title, first -> new Samples(new ArrayList<>(), new ArrayList<>()));
  }
}
