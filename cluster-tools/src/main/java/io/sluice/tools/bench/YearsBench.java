package io.sluice.tools.bench;

import io.sluice.common.file.ProcessIo;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** Measures the costs of a cloud that depend on its age. */
@CommandLine.Command(
    name = "bench " + YearsBench.FLAG,
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    sortOptions = false,
    description =
        "Measures queries, idle load, starts and file sizes of a cloud with years of data, beside victoria-metrics if that is"
            + " installed. Needs Linux and 5 GB in the temporary directory.")
public final class YearsBench implements Callable<Integer> {
  static final String FLAG = "--years";

  private static final int DAYS_MAX = 3_650;

  private static final List<String> TABLE_OPTIONS =
      List.of("--parts", "--sites", "--days", "--rounds", "--idle-seconds");

  private enum Part {
    /** An {@link AgedCloud}. */
    AGED,
    /** The latest values of a young node. */
    LATEST,
    DELETIONS,
    SIZE
  }

  @CommandLine.Spec private CommandLine.Model.CommandSpec command;

  @CommandLine.Option(names = FLAG, description = "this benchmark")
  @SuppressWarnings("UnusedVariable") // Bench has already acted on the flag.
  private boolean years;

  @CommandLine.Option(
      names = "--parts",
      split = ",",
      paramLabel = "PART",
      description = "some of ${COMPLETION-CANDIDATES}")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @CommandLine.Option(names = "--sites", description = "the number of sites with 1,000 series")
  private int sites = 50;

  @CommandLine.Option(names = "--days", description = "the age of the cloud")
  private int days = 1_825;

  @CommandLine.Option(names = "--rounds", description = "the number of starts for each median")
  private int rounds = 3;

  @CommandLine.Option(names = "--idle-seconds", description = "how long the idle load is measured")
  private int idleSeconds = 60;

  @CommandLine.Option(names = "--heap", description = "the heap of the DataNode")
  private String heap = "4g";

  @CommandLine.Option(
      names = "--set",
      paramLabel = "PARAMETER=VALUE",
      description = "sets a parameter of the nodes")
  private Map<String, String> settings = new HashMap<>();

  @CommandLine.Option(names = "--keep", description = "keeps the nodes' data and logs")
  private boolean keep;

  @CommandLine.ArgGroup(
      exclusive = false,
      heading =
          "With any of these options, it instead streams two years of a fleet to a%n"
              + "DataNode that keeps one, at one size and at ten times that size:%n")
  private StreamedYears streamed;

  private final PrintWriter out;
  private final LocalNode.Launcher launcher;

  YearsBench() {
    this(
        new PrintWriter(System.out, true, StandardCharsets.UTF_8), LocalNode.Launcher.fromSystem());
  }

  /** Creates a benchmark that prints its figures to {@code out}. */
  public YearsBench(PrintWriter out, LocalNode.Launcher launcher) {
    this.out = out;
    this.launcher = launcher;
  }

  @Override
  public Integer call() throws Exception {
    if (!ProcessIo.isAvailable()) {
      System.err.println("bench: " + FLAG + " needs the I/O counters of Linux in /proc");
      return 2;
    }
    if (sites < 1 || rounds < 1 || idleSeconds < 1 || days < 1 || days > DAYS_MAX) {
      System.err.println(
          "bench: --sites, --rounds and --idle-seconds must be at least 1, and --days from 1 to "
              + DAYS_MAX);
      return 2;
    }
    if (streamed != null
        && TABLE_OPTIONS.stream()
            .anyMatch(command.commandLine().getParseResult()::hasMatchedOption)) {
      System.err.println(
          "bench: --fleets, --series, --points, --batch and --one-database cannot be combined with "
              + String.join(", ", TABLE_OPTIONS));
      return 2;
    }
    // Scrubbing would count as reading, and would reject the sparse files.
    settings.putIfAbsent("dn_scrub_interval_in_ms", "0");
    try {
      if (streamed != null) {
        return streamed.run(launcher, settings, heap, keep, out);
      }
      measureParts();
      return 0;
    } catch (WrongResultException | IOException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    }
  }

  private void measureParts() throws Exception {
    try (var folder = new ScratchFolder("sluice-bench")) {
      if (keep) {
        folder.keep();
      }
      System.err.println("Working in " + folder.path());
      var table = new YearsTable();
      for (Part part : parts) {
        System.err.println("Part " + part);
        measure(part, folder.path().resolve(part.name()), table);
      }
      table.lines().forEach(out::println);
    }
  }

  private void measure(Part part, Path directory, YearsTable table) throws Exception {
    try (var servers =
        new ServerPair(directory, launcher.alone().with(Map.of("SLUICE_HEAP", heap)), settings)) {
      servers.start();
      switch (part) {
        case AGED -> {
          var cloud = new AgedCloud(servers, sites, days);
          cloud.build(table);
          new AgedQueries(cloud, servers).measure(table, rounds, idleSeconds);
        }
        case LATEST -> measureLatestValues(servers, table);
        case DELETIONS -> new DeletionStarts(servers, rounds).measure(table);
        case SIZE -> new MixSize(servers).measure(table);
      }
    }
  }

  /** Repeats the charts of {@code bench --queries} with its defaults, and reports one of them. */
  private void measureLatestValues(ServerPair servers, YearsTable table) throws Exception {
    var fleet = new ChartFleet(sites, ChartBench.HOURS, System.currentTimeMillis());
    ChartBench.Timing latest =
        new ChartBench(fleet, kind -> true, ChartBench.WARM_UPS, ChartBench.RUNS)
            .measure(servers).stream()
                .filter(timing -> timing.chart().name().equals(ChartFleet.LATEST))
                .findFirst()
                .orElseThrow();
    table.add(
        String.format(
            Locale.ROOT,
            "Latest values of %,d series on a young node, ms",
            latest.chart().values()),
        latest.ownMs(),
        latest.peerMs());
  }
}
