package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.fleet.FleetBench;
import io.sluice.tools.fleet.LiveFleetBench;
import io.sluice.tools.link.LinkBench;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Several rounds, their medians, as JSON on standard output. Exits 1 without figures when a round
 * found wrong data.
 */
@CommandLine.Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description =
        "Measures ingestion and upload between two clusters of one ConfigNode and one DataNode.")
public final class Bench implements Callable<Integer> {
  /** The other benchmarks, by the option that selects them. */
  private static final Map<String, Supplier<Callable<Integer>>> MODES =
      Map.ofEntries(
          Map.entry(QueryBench.FLAG, QueryBench::new),
          Map.entry(TlsBench.FLAG, TlsBench::new),
          Map.entry(LoadBench.FLAG, LoadBench::new),
          Map.entry(MqttBench.FLAG, MqttBench::new),
          Map.entry(SendersBench.FLAG, SendersBench::new),
          Map.entry(PrefixBench.FLAG, PrefixBench::new),
          Map.entry(LinkBench.FLAG, LinkBench::new),
          Map.entry(FleetBench.FLAG, FleetBench::new),
          Map.entry(LiveFleetBench.FLAG, LiveFleetBench::new),
          Map.entry(BusyPipeBench.FLAG, BusyPipeBench::new),
          Map.entry(LineProtocolBench.FLAG, LineProtocolBench::new),
          Map.entry(DataLinksBench.FLAG, DataLinksBench::new),
          Map.entry(PlantBench.FLAG, PlantBench::new),
          Map.entry(BackupBench.FLAG, BackupBench::new),
          Map.entry(BillBench.FLAG, BillBench::new),
          Map.entry(YearsBench.FLAG, YearsBench::new),
          Map.entry(GrowthBench.FLAG, GrowthBench::new));

  @CommandLine.Option(
      names = "--devices",
      defaultValue = "100",
      description = "default ${DEFAULT-VALUE}")
  private int devices;

  @CommandLine.Option(
      names = "--measurements",
      defaultValue = "10",
      description = "default ${DEFAULT-VALUE}")
  private int measurements;

  @CommandLine.Option(
      names = "--rows",
      defaultValue = "10000",
      description = "of each device; default ${DEFAULT-VALUE}")
  private int rows;

  @CommandLine.Option(
      names = "--tablet-rows",
      defaultValue = "1000",
      description = "default ${DEFAULT-VALUE}")
  private int tabletRows;

  @CommandLine.Option(
      names = "--threads",
      defaultValue = "2",
      description = "client threads; default ${DEFAULT-VALUE}")
  private int threads;

  @CommandLine.Option(
      names = "--rounds",
      defaultValue = "3",
      description = "default ${DEFAULT-VALUE}")
  private int rounds;

  @CommandLine.Option(
      names = "--trickle-rows",
      defaultValue = "30",
      description = "default ${DEFAULT-VALUE}")
  private int trickleRows;

  @CommandLine.Option(
      names = "--seed",
      defaultValue = "1",
      description = "default ${DEFAULT-VALUE}")
  private long seed;

  @CommandLine.Option(
      names = "--keep",
      description = "leave the nodes' folders in place, with their data and logs")
  private boolean keep;

  @CommandLine.Option(
      names = QueryBench.FLAG,
      description = "measures queries instead; with --help, its options")
  private boolean queries;

  @CommandLine.Option(
      names = FleetBench.FLAG,
      description = "measures a receiver of so many edges instead; with --help, its options")
  private int edges;

  @CommandLine.Option(
      names = TlsBench.FLAG,
      description = "compares uploads with TLS and without instead; with --help, its options")
  private boolean tls;

  @CommandLine.Option(
      names = LoadBench.FLAG,
      description = "measures LOAD of an IoTDB data directory instead; with --help, its options")
  private boolean load;

  @CommandLine.Option(
      names = MqttBench.FLAG,
      description = "compares MQTT with single Thrift rows instead; with --help, its options")
  private boolean mqtt;

  @CommandLine.Option(
      names = SendersBench.FLAG,
      description = "measures SHOW SENDERS with so many senders instead; with --help, its options")
  private int senders;

  @CommandLine.Option(
      names = PrefixBench.FLAG,
      description = "compares uploads with a prefix and without instead; with --help, its options")
  private boolean prefix;

  @CommandLine.Option(
      names = LinkBench.FLAG,
      description =
          "compares a pipe with plain TCP on poor links instead; with --help, its options")
  private boolean link;

  @CommandLine.Option(
      names = PlantBench.FLAG,
      description = "measures a live pipe of 1,000 sensors instead; with --help, its options")
  private boolean plant;

  @CommandLine.Option(
      names = BillBench.FLAG,
      description =
          "measures the traffic and flash wear of an edge instead; with --help, its options")
  private boolean bill;

  @CommandLine.Option(
      names = BackupBench.FLAG,
      description = "measures backups to a bucket and restores instead; with --help, its options")
  private boolean backup;

  @CommandLine.Option(
      names = GrowthBench.FLAG,
      description = "measures ever more series and files instead; with --help, its options")
  private boolean growth;

  @CommandLine.Option(
      names = YearsBench.FLAG,
      description = "measures a cloud with years of data instead; with --help, its options")
  private boolean years;

  @CommandLine.Option(
      names = LiveFleetBench.FLAG,
      description = "measures the lag of so many streaming edges instead; with --help, its options")
  private int liveEdges;

  @CommandLine.Option(
      names = BusyPipeBench.FLAG,
      description = "measures the lag under full-speed ingest instead; with --help, its options")
  private boolean busyPipe;

  @CommandLine.Option(
      names = LineProtocolBench.FLAG,
      description = "compares line protocol with tablets instead; with --help, its options")
  private boolean lineProtocol;

  @CommandLine.Option(
      names = DataLinksBench.FLAG,
      description = "measures CSV downloads during writes instead; with --help, its options")
  private boolean dataLinks;

  public static void main(String[] arguments) {
    // A signal to this process alone would leave the servers running.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
    System.exit(new CommandLine(asked(List.of(arguments))).execute(arguments));
  }

  private static Callable<Integer> asked(List<String> arguments) {
    return arguments.stream()
        .map(argument -> argument.split("=", 2)[0])
        .filter(MODES::containsKey)
        .findFirst()
        .map(MODES::get)
        .orElse(Bench::new)
        .get();
  }

  @Override
  public Integer call() throws Exception {
    Workload workload = new Workload(devices, measurements, rows, tabletRows, seed);
    List<Figures> figures = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      try (ScratchFolder folder = new ScratchFolder("sluice-bench")) {
        if (keep) {
          folder.keep();
          System.err.println("kept: " + folder.path());
        }
        figures.add(
            new BenchRound(
                    workload,
                    threads,
                    trickleRows,
                    LocalNode.Launcher.withDefaultMemory(),
                    folder.path())
                .run());
        System.err.printf("round %d of %d: %s%n", round, rounds, figures.get(round - 1).json(""));
      } catch (WrongResultException e) {
        System.err.println("bench: no figures, round " + round + " went wrong: " + e.getMessage());
        return 1;
      }
    }
    System.out.printf(
        Locale.ROOT,
        "{%n  \"points\": %d,%n  \"rounds\": %d,%n  \"median\": %s%n}%n",
        workload.points(),
        rounds,
        Figures.medians(figures).json("  "));
    return 0;
  }
}
