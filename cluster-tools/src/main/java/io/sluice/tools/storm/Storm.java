package io.sluice.tools.storm;

import io.sluice.cli.time.ElapsedClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import io.sluice.tools.proxy.ProxyNetwork;
import io.sluice.tools.storm.cluster.Disks;
import io.sluice.tools.storm.cluster.Topology;
import io.sluice.tools.storm.operation.Activity;
import io.sluice.tools.storm.operation.Mix;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/** The storm command: exits 0 if the clusters behaved as the model allows, 1 otherwise. */
@CommandLine.Command(
    name = "storm",
    mixinStandardHelpOptions = true,
    description =
        "Runs random operations and faults on an edge and a cloud, and checks both against a model.")
public final class Storm implements Callable<Integer> {
  private static final int SEEDS = 1_000_000;
  private static final int DRAWN_WRITERS_MAX = 5;

  @CommandLine.Spec private CommandLine.Model.CommandSpec command;

  @CommandLine.Option(
      names = "--minutes",
      defaultValue = "0",
      description = "Run consecutive seeds until this time has passed; default: one seed.")
  private int minutes;

  @CommandLine.Option(
      names = "--steps",
      defaultValue = "60",
      description = "activities to draw for each seed; default ${DEFAULT-VALUE}")
  private int steps;

  @CommandLine.Option(
      names = "--mix",
      split = ",",
      paramLabel = "ACTIVITY",
      description = "any of ${COMPLETION-CANDIDATES}; default: drawn from the seed")
  private List<Activity> mix;

  @CommandLine.Option(
      names = "--standalone",
      description = "Run each side as one process instead of a cluster.")
  private boolean standalone;

  @CommandLine.Option(
      names = "--kills",
      defaultValue = "20",
      description = "the minimum number for each seed; default ${DEFAULT-VALUE}")
  private int kills;

  @CommandLine.Option(
      names = "--points",
      defaultValue = "2000000",
      description = "in the edge before the pipe starts; default ${DEFAULT-VALUE}")
  private long points;

  @CommandLine.Option(
      names = "--seed",
      description = "decides every step and value; default: drawn and printed")
  private Long seed;

  @CommandLine.Option(
      names = "--writers",
      description = "that append rows in the background; default: 0 to 5, drawn from the seed")
  private Integer writers;

  @CommandLine.Option(
      names = "--config-nodes",
      defaultValue = "1",
      description = "a side; default ${DEFAULT-VALUE}")
  private int configNodes;

  @CommandLine.Option(
      names = "--data-nodes",
      defaultValue = "2",
      description = "a side; default ${DEFAULT-VALUE}")
  private int dataNodes;

  @CommandLine.Option(
      names = "--replicas",
      defaultValue = "1",
      description = "of each region; default ${DEFAULT-VALUE}")
  private int replicas;

  @CommandLine.Option(
      names = "--statement-clients",
      defaultValue = "0",
      description =
          "that issue pipe statements all the while and check each answer; with any, the pipe that"
              + " carries the rows is stopped, started and made again too; default"
              + " ${DEFAULT-VALUE}")
  private int statementClients;

  @CommandLine.Option(
      names = "--weather",
      description = "Always mix in pauses (SIGSTOP) and network partitions; Linux.")
  private boolean weather;

  @CommandLine.Option(
      names = "--full-disks",
      description = "Always mix in full disks; needs root on Linux.")
  private boolean fullDisks;

  @CommandLine.Option(
      names = "--moves",
      description = "Move replicas of regions between DataNodes all the while.")
  private boolean moves;

  @CommandLine.Option(
      names = "--protocols",
      description = "Send some writes through MQTT and line protocol instead of Thrift.")
  private boolean protocols;

  @CommandLine.Option(
      names = "--precision",
      defaultValue = "ms",
      description = "of timestamps: ms, us or ns; default ${DEFAULT-VALUE}")
  private String precision;

  @CommandLine.Option(
      names = "--cloud-precision",
      description = "a finer one for the cloud; default: that of --precision")
  private String cloudPrecision;

  @CommandLine.Option(
      names = "--folder",
      description = "the nodes' folders are made in it; default: where temporary files go")
  private Path parent;

  @CommandLine.Option(names = "--keep", description = "Leave the nodes' folders in place.")
  private boolean keep;

  private final PrintWriter out;
  private final LocalNode.Launcher launcher;

  public Storm(PrintWriter out, LocalNode.Launcher launcher) {
    this.out = out;
    this.launcher = launcher;
  }

  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    System.exit(
        new CommandLine(new Storm(out, LocalNode.Launcher.fromSystem())).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    long startedMs = ElapsedClock.SYSTEM.nowMs();
    long next = seed == null ? startedMs % SEEDS : seed;
    do {
      if (!run(plan(next++))) {
        return 1;
      }
    } while (ElapsedClock.SYSTEM.nowMs() - startedMs < TimeUnit.MINUTES.toMillis(minutes));
    return 0;
  }

  private boolean run(StormPlan plan) throws Exception {
    try (ScratchFolder folder = scratch()) {
      folder.keep();
      boolean passed = new StormRun(plan, out).run(folder.path(), launcher);
      out.println(passed ? "nothing lost, nothing doubled" : "THE STORM FOUND SOMETHING");
      if (passed && !keep) {
        folder.forget();
      } else {
        out.println("the nodes' folders stay in " + folder.path());
      }
      return passed;
    }
  }

  private ScratchFolder scratch() throws IOException {
    return parent == null
        ? new ScratchFolder("sluice-storm")
        : new ScratchFolder(parent, "sluice-storm");
  }

  StormPlan plan(long drawn) {
    if (configNodes < 1 || dataNodes < 1) {
      throw usageError("--config-nodes and --data-nodes must be at least 1.");
    }
    return new StormPlan(
        drawn,
        (standalone ? Topology.STANDALONE : new Topology(configNodes, dataNodes, replicas))
            .with(precisions()),
        activities(drawn),
        steps,
        kills,
        points,
        writers == null ? Mix.randomOf(drawn, "writers").nextInt(DRAWN_WRITERS_MAX + 1) : writers,
        statementClients,
        moves,
        protocols);
  }

  private TimeScale precisions() {
    try {
      return new TimeScale(
          TimePrecision.ofWord(precision),
          TimePrecision.ofWord(cloudPrecision == null ? precision : cloudPrecision));
    } catch (IllegalArgumentException e) {
      throw usageError(
          "A precision is ms, us or ns, and that of the cloud cannot be coarser than that of the edge.");
    }
  }

  private Set<Activity> activities(long drawn) {
    Set<Activity> activities = mix == null ? Mix.activitiesOf(drawn) : EnumSet.copyOf(mix);
    if (statementClients > 0) {
      activities.addAll(List.of(Activity.STOP_PIPE, Activity.REPLACE_PIPE));
    }
    if (statementClients > 0 || moves) {
      // A restore would undo their statements, and a backup fails while replicas move.
      activities.remove(Activity.RESTORE);
    }
    if (weather) {
      activities.addAll(List.of(Activity.PAUSE, Activity.PARTITION));
    }
    if (fullDisks) {
      activities.add(Activity.FULL_DISK);
    }
    if (activities.contains(Activity.FULL_DISK) && !Disks.missing().isEmpty()) {
      throw usageError("Cannot fill disks: " + Disks.missing() + ".");
    }
    String missing = ProxyNetwork.missing();
    if (!missing.isEmpty() && activities.remove(Activity.PARTITION) && (weather || mix != null)) {
      throw usageError("Cannot partition the network: " + missing + ". Run the storm on Linux.");
    }
    return activities;
  }

  private CommandLine.ParameterException usageError(String message) {
    return new CommandLine.ParameterException(command.commandLine(), message);
  }
}
