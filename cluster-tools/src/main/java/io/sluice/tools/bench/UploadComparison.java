package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/**
 * Uploads the same files alternately through a plain pipe and through a variant. Both use the same
 * nodes, so that other load affects them equally.
 */
abstract class UploadComparison implements Callable<Integer> {
  private static final long POLL_MS = 10;
  private static final int MEASUREMENTS = 10;
  private static final int TABLET_ROWS = 1_000;
  private static final long BYTES_PER_MBIT = 1_000_000 / Byte.SIZE;

  /** The first uploads are slow while the JIT compiler works; they are shown but do not count. */
  private static final int WARM_UPS = 5;

  @CommandLine.Option(
      names = "--devices",
      defaultValue = "100",
      description = "default ${DEFAULT-VALUE}")
  private int devices;

  @CommandLine.Option(
      names = "--rows",
      defaultValue = "60000",
      description =
          "of each device; default ${DEFAULT-VALUE}: a smaller upload is over before Java has"
              + " compiled what it runs")
  private int rows;

  @CommandLine.Option(
      names = "--rounds",
      defaultValue = "15",
      description = "uploads of each kind; default ${DEFAULT-VALUE}")
  private int rounds;

  @CommandLine.Option(
      names = "--line",
      defaultValue = "0",
      description =
          "as over a line of so many Mbit/s between the clusters; default: as fast as they can")
  private int lineMbit;

  /**
   * A kind of pipe.
   *
   * @param name the name of its sink and of its figures
   * @param sinkAttributes further attributes of its sink, each preceded by a comma
   * @param prefix the pipe's prefix, or {@code root} for none
   */
  record Variant(String name, String sinkAttributes, String prefix) {
    static final Variant PLAIN = new Variant("plain", "", "root");

    String createPipe() {
      return "CREATE PIPE bench TO "
          + name
          + "_sink"
          + (prefix.equals("root") ? "" : " WITH prefix='" + prefix + "'");
    }

    String atCloud(String edgePath) {
      return prefix + edgePath.substring("root".length());
    }
  }

  /** Returns the pipe that is compared with a plain one. */
  abstract Variant variant();

  /** Returns the settings of all nodes; files that they need go into {@code folder}. */
  abstract Map<String, String> settings(Path folder) throws Exception;

  /** Of one upload; CPU of both DataNodes together. */
  private record Upload(double seconds, double cpuSeconds) {}

  @Override
  public Integer call() throws Exception {
    Workload workload = new Workload(devices, MEASUREMENTS, rows, TABLET_ROWS, 1);
    try (ScratchFolder folder = new ScratchFolder("sluice-bench")) {
      compare(workload, folder.path());
    }
    return 0;
  }

  private void compare(Workload workload, Path folder) throws Exception {
    LocalNode.Launcher launcher = LocalNode.Launcher.fromSystem();
    Map<String, String> settings = settings(folder);
    try (LocalCluster edge = new LocalCluster("edge", folder, launcher, settings);
        LocalCluster cloud = new LocalCluster("cloud", folder, launcher, settings)) {
      edge.start(1, 1);
      cloud.start(1, 1);
      new Ingest(workload, 2).into("127.0.0.1", edge.clientPort(0));
      try (BenchClient at = BenchClient.of(edge);
          BenchClient there = BenchClient.of(cloud)) {
        String sink =
            " AS IoTDB (ip='127.0.0.1', port=%d, rate_limit_bytes_per_second=%d"
                .formatted(cloud.clientPort(0), lineMbit * BYTES_PER_MBIT);
        at.execute("flush");
        Variant other = variant();
        for (Variant variant : List.of(Variant.PLAIN, other)) {
          at.execute(
              "CREATE PIPESINK "
                  + variant.name()
                  + "_sink"
                  + sink
                  + variant.sinkAttributes()
                  + ")");
        }
        List<Upload> plain = new ArrayList<>();
        List<Upload> varied = new ArrayList<>();
        for (int round = -WARM_UPS; round < rounds; round++) {
          boolean plainFirst = round % 2 == 0;
          Upload first =
              upload(at, there, plainFirst ? Variant.PLAIN : other, workload, edge, cloud);
          Upload second =
              upload(at, there, plainFirst ? other : Variant.PLAIN, workload, edge, cloud);
          if (round >= 0) {
            plain.add(plainFirst ? first : second);
            varied.add(plainFirst ? second : first);
          }
        }
        print(workload, other.name(), plain, varied);
      }
    }
  }

  private static Upload upload(
      BenchClient edge,
      BenchClient cloud,
      Variant variant,
      Workload workload,
      LocalCluster edgeNodes,
      LocalCluster cloudNodes)
      throws Exception {
    String database = variant.atCloud(Workload.DATABASE);
    double cpuFrom = edgeNodes.cpuSeconds() + cloudNodes.cpuSeconds();
    long from = System.nanoTime();
    edge.execute(variant.createPipe());
    edge.execute("START PIPE bench");
    // Counting everything again and again would take a quarter of a core from the upload.
    String lastRow =
        "select %s from %s where time=%d"
            .formatted(
                Workload.measurement(0),
                variant.atCloud(Workload.device(workload.devices() - 1)),
                Workload.timeMs(workload.rows() - 1));
    while (!cloud.has(lastRow) || cloud.count(database) != workload.points()) {
      if (Figures.secondsSince(from) > BenchClient.ARRIVAL_SECONDS_MAX) {
        throw new IllegalStateException("the cloud counts " + cloud.count(database) + " points");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
    Upload upload =
        new Upload(
            Figures.secondsSince(from), edgeNodes.cpuSeconds() + cloudNodes.cpuSeconds() - cpuFrom);
    System.err.printf(
        Locale.ROOT,
        "%s: %.3f s, %.2f s of CPU%n",
        variant.name(),
        upload.seconds(),
        upload.cpuSeconds());
    edge.execute("DROP PIPE bench");
    cloud.execute("DELETE DATABASE " + database);
    return upload;
  }

  private static void print(
      Workload workload, String name, List<Upload> plain, List<Upload> varied) {
    Upload usual = median(plain);
    Upload other = median(varied);
    Figures figures = new Figures();
    figures.put("points", (double) workload.points());
    figures.put("rounds", plain.size());
    figures.put("plain_upload_s", usual.seconds());
    figures.put(name + "_upload_s", other.seconds());
    figures.put(name + "_to_plain_speed", usual.seconds() / other.seconds());
    figures.put("plain_cpu_s", usual.cpuSeconds());
    figures.put(name + "_cpu_s", other.cpuSeconds());
    figures.put(name + "_to_plain_cpu", other.cpuSeconds() / usual.cpuSeconds());
    System.out.println(figures.json(""));
  }

  private static Upload median(List<Upload> uploads) {
    return new Upload(
        Figures.percentile(uploads.stream().map(Upload::seconds).toList(), 50),
        Figures.percentile(uploads.stream().map(Upload::cpuSeconds).toList(), 50));
  }
}
