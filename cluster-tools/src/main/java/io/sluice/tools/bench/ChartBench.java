package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Measures the charts of a {@link ChartFleet} over HTTP, beside VictoriaMetrics if that is
 * installed.
 */
public record ChartBench(ChartFleet fleet, Predicate<String> chosen, int warmUps, int runs) {
  static final int HOURS = 72;
  static final int WARM_UPS = 3;
  static final int RUNS = 7;

  /** The time in which both servers finish the background work of the load. */
  private static final long SETTLE_SECONDS = 10;

  /** The times of the runs. The peer has none if it is not installed. */
  record Timing(ChartFleet.Chart chart, List<Double> ownMs, List<Double> peerMs) {}

  private interface Request {
    byte[] send() throws IOException;
  }

  /** Returns the lines of a table, or none if no chart is chosen. */
  public List<String> run(LocalNode.Launcher launcher) throws Exception {
    if (charts().isEmpty()) {
      return List.of();
    }
    try (var folder = new ScratchFolder("sluice-bench");
        var servers = new ServerPair(folder.path(), launcher, Map.of())) {
      servers.start();
      boolean beside = servers.peer().isPresent();
      List<String> lines = new ArrayList<>();
      lines.add(
          "Charts over HTTP%s, medians of %d runs in ms"
              .formatted(beside ? " beside " + Peer.PROGRAM : "", runs));
      lines.add(QueryTable.heading("values", beside ? 2 : 1));
      for (Timing timing : measure(servers)) {
        double[][] ms =
            Stream.of(timing.ownMs(), timing.peerMs())
                .filter(samples -> !samples.isEmpty())
                .map(samples -> samples.stream().mapToDouble(sample -> sample).toArray())
                .toArray(double[][]::new);
        lines.add(QueryTable.line(timing.chart().name(), timing.chart().values(), ms));
      }
      return List.copyOf(lines);
    }
  }

  /** Fills servers that have just started, and queries them in turn. */
  List<Timing> measure(ServerPair servers) throws Exception {
    load(servers);
    for (int round = 0; round < warmUps; round++) {
      for (ChartFleet.Chart chart : charts()) {
        time(servers, chart, 1);
      }
    }
    List<Timing> timings = new ArrayList<>();
    for (ChartFleet.Chart chart : charts()) {
      timings.add(time(servers, chart, runs));
    }
    return timings;
  }

  private List<ChartFleet.Chart> charts() {
    return fleet.charts().stream().filter(chart -> chosen.test(chart.name())).toList();
  }

  private void load(ServerPair servers) throws IOException, InterruptedException {
    List<LocalHttp> both =
        Stream.concat(Stream.of(servers.http()), servers.peer().map(Peer::http).stream()).toList();
    fleet.write(
        (database, lines) -> {
          for (LocalHttp http : both) {
            http.post("/write?db=" + database, lines.toString());
          }
        });
    servers.http().execute("FLUSH");
    if (servers.peer().isPresent()) {
      servers.peer().get().flush();
    }
    TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
  }

  private static Timing time(ServerPair servers, ChartFleet.Chart chart, int runs)
      throws IOException, WrongResultException {
    var timing = new Timing(chart, new ArrayList<>(), new ArrayList<>());
    for (int run = 0; run < runs; run++) {
      timing.ownMs().add(millisecondsOf(chart, () -> servers.http().query(chart.sql())));
      if (servers.peer().isPresent()) {
        LocalHttp peer = servers.peer().get().http();
        timing.peerMs().add(millisecondsOf(chart, () -> peer.post(chart.prometheusPath(), "")));
      }
    }
    return timing;
  }

  private static double millisecondsOf(ChartFleet.Chart chart, Request request)
      throws IOException, WrongResultException {
    long startNs = System.nanoTime();
    byte[] answer = request.send();
    double ms = Figures.secondsSince(startNs) * 1_000;
    LocalHttp.check(chart.name(), answer, chart.values(), chart.sum(), 1e-9);
    return ms;
  }
}
