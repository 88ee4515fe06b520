package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Downloads the data links of a {@link ChartFleet} while another client writes. */
@CommandLine.Command(
    name = "bench --data-links",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = "Measures the data links of a standalone node, and the writes beside them.")
final class DataLinksBench implements Callable<Integer> {
  static final String FLAG = "--data-links";

  private static final int HOURS = 6;
  private static final int WRITE_PAUSE_MS = 50;

  /** The time in which the node finishes the background work of the load. */
  private static final int SETTLE_SECONDS = 10;

  /** The position of {@code value}, and of the first function. */
  private static final int VALUE_COLUMN = 6;

  @CommandLine.Option(names = FLAG, description = "this benchmark")
  boolean selected;

  @CommandLine.Option(names = "--sites", defaultValue = "50", description = "of 1,000 series each")
  private int sites;

  @CommandLine.Option(names = "--rounds", defaultValue = "5", description = "after one of warm-up")
  private int rounds;

  @Override
  public Integer call() throws Exception {
    if (sites < 1 || rounds < 1) {
      System.err.println("bench: every number must be at least 1");
      return 2;
    }
    try (var folder = new ScratchFolder("sluice-bench");
        var servers =
            new ServerPair(folder.path(), LocalNode.Launcher.withDefaultMemory(), Map.of())) {
      servers.node().start();
      var fleet = new ChartFleet(sites, HOURS, System.currentTimeMillis());
      fleet.write(
          (database, lines) -> servers.http().post("/write?db=" + database, lines.toString()));
      servers.http().execute("FLUSH");
      write(servers.http());
      TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
      List<Figures> measured = new ArrayList<>();
      for (int round = 0; round <= rounds; round++) {
        var figures = new Figures();
        for (ChartFleet.Link link : fleet.links()) {
          measure(servers, link, folder.path().resolve("table.csv"), figures);
        }
        System.err.printf("round %d: %s%n", round, figures.json(""));
        measured.add(figures);
      }
      System.out.println(Figures.medians(measured.subList(1, measured.size())).json(""));
      return 0;
    } catch (WrongResultException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    }
  }

  /** The node's CPU time includes the writes. */
  private static void measure(ServerPair servers, ChartFleet.Link link, Path file, Figures figures)
      throws Exception {
    double cpuFrom = servers.node().cpuSeconds();
    long startNs = System.nanoTime();
    var download = new FutureTask<>(() -> servers.http().download("/data/" + link.path(), file));
    new Thread(download, "download").start();
    List<Double> writesMs = new ArrayList<>();
    do {
      writesMs.add(write(servers.http()));
      TimeUnit.MILLISECONDS.sleep(WRITE_PAUSE_MS);
    } while (!download.isDone());
    figures.put(link.name() + "_s", Figures.secondsSince(startNs));
    figures.put(link.name() + "_node_cpu_s", servers.node().cpuSeconds() - cpuFrom);
    figures.put(link.name() + "_median_write_ms", Figures.percentile(writesMs, 50));
    figures.put(link.name() + "_slowest_write_ms", Collections.max(writesMs));
    check(link, download.get());
  }

  /** Returns the milliseconds until the node has acknowledged a row. */
  private static double write(LocalHttp http) throws IOException {
    long startNs = System.nanoTime();
    http.post("/write?db=live", "pump rpm=900");
    return Figures.secondsSince(startNs) * 1_000;
  }

  private static void check(ChartFleet.Link link, Path table)
      throws IOException, WrongResultException {
    DoubleSummaryStatistics values;
    try (Stream<String> lines = Files.lines(table)) {
      values =
          lines
              .skip(1)
              .mapToDouble(row -> Double.parseDouble(row.split(",", -1)[VALUE_COLUMN]))
              .summaryStatistics();
    }
    if (values.getCount() != link.rows() || Math.abs(values.getSum() - link.sum()) > 1e-3) {
      throw new WrongResultException(
          "%s has %d rows with the sum %s instead of %d with the sum %s"
              .formatted(link.name(), values.getCount(), values.getSum(), link.rows(), link.sum()));
    }
  }
}
