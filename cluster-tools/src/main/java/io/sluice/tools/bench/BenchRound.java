package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/**
 * One round with a new edge and a new cloud: writes rows, uploads and checks them, then measures
 * single rows. Confined to one thread.
 */
final class BenchRound {
  private static final long TRICKLE_POLL_MS = 5;
  private static final int SAMPLES = 200;

  private final Workload workload;
  private final int clientThreads;
  private final int trickleRows;
  private final LocalNode.Launcher launcher;
  private final Path folder;
  private final Figures figures = new Figures();

  BenchRound(
      Workload workload,
      int clientThreads,
      int trickleRows,
      LocalNode.Launcher launcher,
      Path folder) {
    this.workload = workload;
    this.clientThreads = clientThreads;
    this.trickleRows = trickleRows;
    this.launcher = launcher;
    this.folder = folder;
  }

  /** Figures by name; units are last in the names. */
  Figures run() throws Exception {
    try (LocalCluster edge = new LocalCluster("edge", folder, launcher, Map.of());
        LocalCluster cloud = new LocalCluster("cloud", folder, launcher, Map.of())) {
      startTimed(edge, "edge");
      startTimed(cloud, "cloud");
      residentMemory(edge, "edge", "idle");
      ingest(edge);
      try (BenchClient at = BenchClient.of(edge);
          BenchClient there = BenchClient.of(cloud)) {
        at.execute("flush");
        at.awaitCount(Workload.DATABASE, workload.points());
        upload(at, there, edge, cloud);
        checkValues(there);
        figures.put("plain_copy_with_fsync_s", plainCopySeconds(edge));
        figures.put(
            "upload_to_copy_ratio",
            figures.get("upload_s") / figures.get("plain_copy_with_fsync_s"));
        trickle(at, there);
      }
      residentMemory(edge, "edge", "loaded");
      residentMemory(cloud, "cloud", "loaded");
      stopTimed(edge, "edge");
    }
    return figures;
  }

  private void startTimed(LocalCluster cluster, String name)
      throws IOException, InterruptedException {
    long from = System.nanoTime();
    cluster.addConfigNode().start();
    figures.put(name + "_confignode_start_s", Figures.secondsSince(from));
    from = System.nanoTime();
    cluster.addDataNode().start();
    figures.put(name + "_datanode_start_s", Figures.secondsSince(from));
    figures.put(name + "_start_cpu_s", cluster.cpuSeconds());
  }

  private void stopTimed(LocalCluster cluster, String name) throws InterruptedException {
    List<LocalNode> nodes = cluster.nodes();
    for (int i = nodes.size() - 1; i >= 0; i--) {
      long from = System.nanoTime();
      nodes.get(i).stop();
      figures.put(name + "_" + nodes.get(i).role() + "_stop_s", Figures.secondsSince(from));
    }
  }

  private void residentMemory(LocalCluster cluster, String name, String when) throws IOException {
    for (LocalNode node : cluster.nodes()) {
      figures.put(
          name + "_" + node.role() + "_" + when + "_resident_mb", node.residentBytes() / 1e6);
    }
  }

  private void ingest(LocalCluster edge) throws Exception {
    double cpuFrom = edge.cpuSeconds();
    double seconds = new Ingest(workload, clientThreads).into("127.0.0.1", edge.clientPort(0));
    figures.put("ingest_points_per_s", workload.points() / seconds);
    figures.put("ingest_edge_cpu_s", edge.cpuSeconds() - cpuFrom);
  }

  private void upload(
      BenchClient edge, BenchClient cloud, LocalCluster edgeNodes, LocalCluster cloudNodes)
      throws Exception {
    edge.execute(
        "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1',port=" + cloudNodes.clientPort(0) + ")");
    double edgeCpuFrom = edgeNodes.cpuSeconds();
    double cloudCpuFrom = cloudNodes.cpuSeconds();
    long from = System.nanoTime();
    edge.execute("CREATE PIPE bench TO cloud");
    edge.execute("START PIPE bench");
    cloud.awaitCount(Workload.DATABASE, workload.points());
    figures.put("upload_s", Figures.secondsSince(from));
    figures.put("upload_edge_cpu_s", edgeNodes.cpuSeconds() - edgeCpuFrom);
    figures.put("upload_cloud_cpu_s", cloudNodes.cpuSeconds() - cloudCpuFrom);
  }

  private void checkValues(BenchClient cloud)
      throws WrongResultException, IoTDBConnectionException, StatementExecutionException {
    Random random = new Random(workload.seed());
    for (int i = 0; i < SAMPLES; i++) {
      int device = random.nextInt(workload.devices());
      int measurement = random.nextInt(workload.measurements());
      int row = random.nextInt(workload.rows());
      String query =
          "select "
              + Workload.measurement(measurement)
              + " from "
              + Workload.device(device)
              + " where time="
              + Workload.timeMs(row);
      try (SessionDataSet found = cloud.session().executeQueryStatement(query)) {
        double expected = workload.walk(device)[measurement][row];
        SessionDataSet.DataIterator at = found.iterator();
        if (!at.next() || at.getDouble(2) != expected) {
          throw new WrongResultException(query + " is not " + expected);
        }
      }
    }
  }

  /**
   * What the file system alone takes for the same sealed files: copied one by one, each with fsync.
   */
  private double plainCopySeconds(LocalCluster edge) throws IOException {
    Path target = Files.createDirectories(folder.resolve("copy"));
    List<Path> files = edge.dataNodes().get(0).tsFiles();
    long from = System.nanoTime();
    int number = 0;
    for (Path file : files) {
      try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ);
          FileChannel out =
              FileChannel.open(
                  target.resolve(Integer.toString(number++)),
                  StandardOpenOption.CREATE_NEW,
                  StandardOpenOption.WRITE)) {
        long at = 0;
        while (at < in.size()) {
          at += in.transferTo(at, in.size() - at, out);
        }
        out.force(true);
      }
    }
    figures.put("sealed_files", (double) files.size());
    figures.put(
        "sealed_mb",
        Files.walk(target).filter(Files::isRegularFile).mapToLong(BenchRound::size).sum() / 1e6);
    return Figures.secondsSince(from);
  }

  private static long size(Path file) {
    return file.toFile().length();
  }

  /**
   * One row after another: from its acknowledgement on the edge to a query on the cloud that shows
   * it.
   */
  private void trickle(BenchClient edge, BenchClient cloud) throws Exception {
    List<Double> lagMs = new ArrayList<>();
    for (int row = 0; row < trickleRows; row++) {
      edge.execute("insert into root.trickle.d(time,v) values(" + (row + 1) + "," + row + ")");
      long from = System.nanoTime();
      while (!cloud.has("select v from root.trickle.d where time=" + (row + 1))) {
        if (Figures.secondsSince(from) > BenchClient.ARRIVAL_SECONDS_MAX) {
          throw new WrongResultException("row " + row + " of the trickle never arrived");
        }
        TimeUnit.MILLISECONDS.sleep(TRICKLE_POLL_MS);
      }
      lagMs.add(Figures.secondsSince(from) * 1_000);
    }
    figures.put("trickle_lag_p50_ms", Figures.percentile(lagMs, 50));
    figures.put("trickle_lag_p99_ms", Figures.percentile(lagMs, 99));
  }
}
