package io.sluice.tools.fleet;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.session.Session;
import picocli.CommandLine;

/**
 * A fleet sends to one DataNode: first what it has when it is connected, then what it wrote while
 * the receiver was away. Figures as JSON on standard output; exits 1 without them when the receiver
 * does not have every point.
 */
@CommandLine.Command(
    name = "bench --edges",
    mixinStandardHelpOptions = true,
    description = "Measures how one DataNode receives from many simulated edges.")
public final class FleetBench implements Callable<Integer> {
  public static final String FLAG = "--edges";

  private static final long DRAIN_MS_MAX = 1_800_000;

  @CommandLine.Option(names = FLAG, required = true, description = "how many edges")
  private int edges;

  @CommandLine.Option(
      names = "--databases",
      description = "which the edges are spread over; one for each unless set")
  private int databases;

  @CommandLine.Option(
      names = "--files",
      defaultValue = "3",
      description = "that each edge has to send, both times; default ${DEFAULT-VALUE}")
  private int files;

  @CommandLine.Option(
      names = "--rows",
      defaultValue = "500",
      description = "of each file; default ${DEFAULT-VALUE}")
  private int rows;

  @CommandLine.Option(
      names = "--measurements",
      defaultValue = "10",
      description = "default ${DEFAULT-VALUE}")
  private int measurements;

  @CommandLine.Option(
      names = "--heap",
      defaultValue = "1g",
      description = "of the receiver; default ${DEFAULT-VALUE}")
  private String heap;

  @CommandLine.Option(
      names = "--keep",
      description = "leave the receiver's folder in place, with its data and logs")
  private boolean keep;

  private final Figures figures = new Figures();

  @Override
  public Integer call() throws Exception {
    EdgeRows each = new EdgeRows(rows, measurements);
    LocalNode.Launcher usual = LocalNode.Launcher.fromSystem();
    try (ScratchFolder folder = new ScratchFolder("sluice-fleet");
        LocalCluster cloud = new LocalCluster("cloud", folder.path(), usual, Map.of())) {
      if (keep) {
        folder.keep();
        System.err.println("kept: " + folder.path());
      }
      cloud.addConfigNode().start();
      LocalNode receiver = cloud.addDataNode(Map.of("SLUICE_HEAP", heap));
      receiver.start();
      int port = cloud.clientPort(0);
      figures.put("heap_idle_mb", receiver.liveHeapBytes() / 1e6);
      Path sent = Files.createDirectories(folder.path().resolve("edges"));
      try (Fleet fleet = new Fleet(edges, databases > 0 ? databases : edges, each, sent, port)) {
        fleet.write(files);
        fleet.start();
        drain(fleet, receiver, each, "");
        requireCount(port, each.pointsOfFile() * files * edges);

        receiver.stop();
        fleet.write(files);
        receiver.start();
        drain(fleet, receiver, each, "after_absence_");
        requireCount(port, each.pointsOfFile() * files * edges * 2);
        figures.put("failed_tries", (double) fleet.failures());
      }
    } catch (Fleet.NotDrainedException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    }
    System.out.println(figures.json(""));
    return 0;
  }

  private void drain(Fleet fleet, LocalNode receiver, EdgeRows each, String when)
      throws Fleet.NotDrainedException, IOException, InterruptedException {
    double cpuFrom = receiver.cpuSeconds();
    double[] seconds = fleet.drain(DRAIN_MS_MAX);
    double last = seconds[edges - 1];
    double median = seconds[edges / 2];
    figures.put(when + "drained_s", last);
    figures.put(when + "points_per_s", each.pointsOfFile() * files * edges / last);
    figures.put(when + "median_sender_s", median);
    figures.put(when + "slowest_to_median_sender", last / median);
    figures.put(when + "receiver_cpu_s", receiver.cpuSeconds() - cpuFrom);
    figures.put(when + "heap_mb", receiver.liveHeapBytes() / 1e6);
    figures.put(when + "resident_mb", receiver.residentBytes() / 1e6);
  }

  static void requireCount(int port, long expected) throws Exception {
    Session session =
        new Session.Builder()
            .host("127.0.0.1")
            .port(port)
            .username("root")
            .password(LocalSecrets.ROOT_PASSWORD)
            .build();
    session.open();
    try (SessionDataSet counts =
        session.executeQueryStatement("select count(*) from root.** align by device")) {
      SessionDataSet.DataIterator at = counts.iterator();
      int columns = counts.getColumnNames().size();
      long points = 0;
      while (at.next()) {
        for (int column = 2; column <= columns; column++) {
          points += at.getLong(column);
        }
      }
      if (points != expected) {
        throw new Fleet.NotDrainedException(
            "the receiver has " + points + " of " + expected + " points");
      }
    } finally {
      session.close();
    }
  }
}
