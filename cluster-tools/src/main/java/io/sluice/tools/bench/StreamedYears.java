package io.sluice.tools.bench;

import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Measures how a receiver's files, writes, heap, restarts and cold reads grow with its data. */
final class StreamedYears {
  private static final int GROWTH = 10;
  private static final int READINGS_MIN = 5;

  @CommandLine.Option(
      names = "--fleets",
      split = ",",
      defaultValue = "50,1000",
      paramLabel = "EDGES",
      description = "the number of edges of each fleet")
  private List<Integer> fleets;

  @CommandLine.Option(
      names = "--series",
      defaultValue = "1000",
      description = "the series of each edge")
  private int series;

  @CommandLine.Option(
      names = "--points",
      defaultValue = "100000000",
      description = "the points of a fleet at the smaller size")
  private long points;

  @CommandLine.Option(
      names = "--batch",
      defaultValue = "1",
      description = "the readings that an edge sends together; a live edge sends each on its own")
  private int batch;

  @CommandLine.Option(
      names = "--one-database",
      description = "all edges write to one database instead of one each")
  private boolean oneDatabase;

  /** Prints the figures as JSON, and returns the exit status. */
  int run(
      LocalNode.Launcher launcher,
      Map<String, String> settings,
      String heap,
      boolean keep,
      PrintWriter out)
      throws Exception {
    if (series < 1
        || batch < 1
        || fleets.stream().anyMatch(edges -> edges < 1 || readings(edges) < READINGS_MIN)) {
      System.err.println(
          "bench: --fleets, --series and --batch must be at least 1, and --points must give each series at least "
              + READINGS_MIN
              + " points");
      return 2;
    }
    // The TTL must act at once.
    Map<String, String> all = new HashMap<>(Map.of("dn_clock_steady_time_in_ms", "0"));
    all.putAll(settings);
    List<String> results = new ArrayList<>();
    for (int edges : fleets) {
      for (long readings : List.of(readings(edges), GROWTH * readings(edges))) {
        try (ScratchFolder folder = new ScratchFolder("sluice-bench");
            LocalCluster cloud = new LocalCluster("cloud", folder.path(), launcher, all)) {
          if (keep) {
            folder.keep();
          }
          System.err.println((keep ? "kept: " : "Working in ") + folder.path());
          cloud.addConfigNode().start();
          cloud.addDataNode(Map.of("SLUICE_HEAP", heap)).start();
          var shape = new YearsRun.Shape(edges, oneDatabase ? 1 : edges, series, readings, batch);
          String figures = new YearsRun(shape, cloud).run().json("");
          System.err.println(figures);
          results.add(figures);
        }
      }
    }
    out.println("[" + String.join(", ", results) + "]");
    return 0;
  }

  private long readings(int edges) {
    return points / edges / series;
  }
}
