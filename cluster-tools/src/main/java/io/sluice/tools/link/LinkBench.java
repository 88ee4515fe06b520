package io.sluice.tools.link;

import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import io.sluice.tools.local.ScratchFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.session.Session;
import picocli.CommandLine;

/** Runs one edge for each link, all at the same time and with one cloud, and prints JSON. */
@CommandLine.Command(
    name = "bench --link",
    mixinStandardHelpOptions = true,
    description = "Compares a pipe with plain TCP on simulated links.")
public final class LinkBench implements Callable<Integer> {
  public static final String FLAG = "--link";

  @CommandLine.Option(names = FLAG, description = "this comparison")
  @SuppressWarnings("UnusedVariable") // Bench has already acted on the flag.
  private boolean selected;

  @CommandLine.Option(
      names = "--profiles",
      split = ",",
      description =
          "MODEM: 9.6 kbit/s; SATELLITE: 256 kbit/s, 5 s round trip; LOSSY: 10 Mbit/s, 600 ms, 2%% loss;"
              + " LONG: 100 Mbit/s, 200 ms; INTERMITTENT: 1 Mbit/s for 20 s of every minute; default: all")
  private List<LinkProfile> links = List.of(LinkProfile.values());

  @CommandLine.Option(
      names = "--backlogs",
      split = ",",
      description = "LARGE files, 30 SMALL files, or 4 REGIONS; default: all")
  private List<BacklogShape> shapes = List.of(BacklogShape.values());

  @CommandLine.Option(
      names = "--scale",
      defaultValue = "1",
      description = "multiplies the backlogs, which take a link 40 to 240 seconds")
  private double scale;

  @CommandLine.Option(
      names = "--keep",
      description = "leave the nodes' directories in place, with their logs")
  private boolean keep;

  /** Closed in reverse order. */
  private final List<AutoCloseable> resources = new ArrayList<>();

  @Override
  public Integer call() throws Exception {
    try (ScratchFolder folder = new ScratchFolder("sluice-bench")) {
      if (keep) {
        folder.keep();
        System.err.println("kept: " + folder.path());
      }
      try {
        System.out.println("{\n  " + String.join(",\n  ", measure(folder.path())) + "\n}");
      } finally {
        for (int i = resources.size() - 1; i >= 0; i--) {
          resources.get(i).close();
        }
      }
    }
    return 0;
  }

  private List<String> measure(Path folder) throws Exception {
    int cloudPort = startNode("cloud", folder);
    Session cloud = connect(cloudPort);
    Map<LinkProfile, Session> edges = new EnumMap<>(LinkProfile.class);
    for (LinkProfile link : links) {
      edges.put(link, connect(startNode("edge-" + link, folder)));
    }
    List<String> results = new ArrayList<>();
    for (BacklogShape shape : shapes) {
      List<Drain> drains = new ArrayList<>();
      edges.forEach((link, edge) -> drains.add(new Drain(link, shape, edge)));
      for (Drain drain : drains) {
        resources.add(drain.prepare(cloudPort, scale));
      }
      List<FutureTask<Drain.Result>> running =
          drains.stream().map(drain -> new FutureTask<>(drain::measure)).toList();
      running.forEach(task -> new Thread(task, "drain").start());
      for (FutureTask<Drain.Result> task : running) {
        results.add(task.get().json());
        System.err.println(task.get().json());
      }
      for (Drain drain : drains) {
        drain.finish(cloud);
      }
    }
    return results;
  }

  private int startNode(String name, Path folder) throws Exception {
    var cluster = new LocalCluster(name, folder, LocalNode.Launcher.fromSystem(), Map.of());
    resources.add(cluster);
    cluster.addStandalone().start();
    return cluster.clientPort(0);
  }

  private Session connect(int port) throws IoTDBConnectionException {
    Session session =
        new Session.Builder()
            .host("127.0.0.1")
            .port(port)
            .password(LocalSecrets.ROOT_PASSWORD)
            .enableRedirection(false)
            .build();
    session.open();
    resources.add(session);
    return session;
  }
}
