package io.sluice.tools.bench;

import io.sluice.common.file.DurableFiles;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalBucket;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Measures backups to a bucket and restores from it, at two sizes and with a heap of 256 MB. */
@CommandLine.Command(
    name = "bench --backup",
    mixinStandardHelpOptions = true,
    description = "Measures backups to a local SeaweedFS, whose program weed must be on the PATH.")
public final class BackupBench implements Callable<Integer> {
  static final String FLAG = "--backup";

  /** As many as a restore uses. */
  private static final int CONNECTIONS = 5;

  private static final int BLOCK_BYTES = 4_096;

  /** Each device has a million points. */
  private static final Workload WORKLOAD = new Workload(1, 10, 100_000, 10_000, 1);

  @CommandLine.Option(names = FLAG, description = "this benchmark")
  @SuppressWarnings("UnusedVariable") // Bench has already acted on the flag.
  private boolean backup;

  @CommandLine.Option(
      names = "--million-points",
      defaultValue = "40",
      description = "of the smaller size, a tenth of the larger; default ${DEFAULT-VALUE}")
  private int millionPoints;

  @CommandLine.Option(
      names = "--rounds",
      defaultValue = "3",
      description = "of restores at each size; default ${DEFAULT-VALUE}")
  private int rounds;

  private LocalBucket bucket;
  private LocalCluster cluster;
  private LocalNode node;
  private int devices;

  @Override
  public Integer call() throws Exception {
    try (var folder = new ScratchFolder("sluice-bench");
        var store = new LocalBucket(folder.path().resolve("store"));
        var cloud =
            new LocalCluster(
                "cloud", folder.path(), LocalNode.Launcher.withDefaultMemory(), Map.of())) {
      bucket = store;
      cluster = cloud;
      node = cloud.addStandalone();
      store.start();
      System.out.printf(
          "{%n  \"small\": %s,%n  \"large\": %s%n}%n",
          measure(millionPoints).json("  "), measure(10 * millionPoints).json("  "));
    }
    return 0;
  }

  private Figures measure(int size) throws Exception {
    String prefix = "size" + size + "/";
    growTo(size);
    run(prefix, "backup", "--init");
    double fullSeconds = run(prefix, "backup");
    List<String> objects = bucket.list(prefix);
    List<Path> files = node.tsFiles();
    Set<UUID> blocks = blocksOnDisk();

    growTo(size + Math.max(1, millionPoints / 10));
    double changedBytes =
        (double) BLOCK_BYTES
            * blocksOnDisk().stream().filter(block -> !blocks.contains(block)).count();
    double newFileBytes =
        node.tsFiles().stream()
            .filter(file -> !files.contains(file))
            .mapToDouble(file -> file.toFile().length())
            .sum();
    double incrementSeconds = run(prefix, "backup");
    double uploadedBytes =
        bytesOf(bucket.list(prefix).stream().filter(key -> !objects.contains(key)).toList());

    List<Figures> restores = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      restores.add(restore(prefix));
    }
    node.start();
    try (BenchClient client = BenchClient.of(cluster)) {
      client.awaitCount(Workload.DATABASE, devices * WORKLOAD.points());
    }
    node.stop();

    Figures figures = Figures.medians(restores);
    figures.put("full_backup_mb", bytesOf(objects) / 1e6);
    figures.put("full_backup_s", fullSeconds);
    figures.put("changed_mb", changedBytes / 1e6);
    figures.put("new_data_files_mb", newFileBytes / 1e6);
    figures.put("incremental_backup_s", incrementSeconds);
    figures.put("uploaded_to_changed_ratio", uploadedBytes / changedBytes);
    figures.put("uploaded_to_new_data_files_ratio", uploadedBytes / newFileBytes);
    return figures;
  }

  /** Returns the hashes of all blocks of the node's files, which include its logs. */
  private Set<UUID> blocksOnDisk() throws IOException {
    Set<UUID> hashes = new HashSet<>();
    try (Stream<Path> files = Files.walk(node.home().resolve("data"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        try (InputStream in = Files.newInputStream(file)) {
          for (byte[] block = in.readNBytes(BLOCK_BYTES);
              block.length > 0;
              block = in.readNBytes(BLOCK_BYTES)) {
            hashes.add(UUID.nameUUIDFromBytes(block));
          }
        }
      }
    }
    return hashes;
  }

  /** Leaves the node stopped, so that its files can be compared. */
  private void growTo(int size) throws Exception {
    node.start();
    try (BenchClient client = BenchClient.of(cluster)) {
      for (; devices < size; devices++) {
        double[][] walk = WORKLOAD.walk(devices);
        for (int row = 0; row < WORKLOAD.rows(); row += WORKLOAD.tabletRows()) {
          client.session().insertTablet(WORKLOAD.tablet(devices, walk, row));
        }
      }
      client.flush();
    }
    node.stop();
  }

  /** The retention keeps one backup, so both transfers read the same objects. */
  private Figures restore(String prefix) throws Exception {
    List<String> objects = bucket.list(prefix);
    Path data = node.home().resolve("data");
    DurableFiles.deleteTree(data);
    double plainSeconds = download(objects, Files.createDirectory(data));
    DurableFiles.deleteTree(data);
    double seconds =
        run(
            prefix,
            "restore",
            "--from=" + LocalBucket.URL + "/" + prefix,
            "--key-file=" + node.home().resolve("backup.key"));
    var figures = new Figures();
    figures.put("plain_download_mb_per_s", bytesOf(objects) / 1e6 / plainSeconds);
    figures.put("restore_mb_per_s", bytesOf(objects) / 1e6 / seconds);
    figures.put("restore_to_download_ratio", plainSeconds / seconds);
    return figures;
  }

  /**
   * Returns the seconds that copying the objects into files takes, without signatures, decryption
   * or fsync.
   */
  private double download(List<String> objects, Path directory) throws Exception {
    ExecutorService connections = Executors.newFixedThreadPool(CONNECTIONS);
    try {
      long startNs = System.nanoTime();
      for (Future<Long> copy :
          connections.invokeAll(
              objects.stream().<Callable<Long>>map(key -> () -> copy(key, directory)).toList())) {
        copy.get();
      }
      return Figures.secondsSince(startNs);
    } finally {
      connections.shutdownNow();
    }
  }

  private long copy(String key, Path directory) throws IOException {
    try (InputStream in = bucket.addressOf(key).toURL().openStream()) {
      return Files.copy(in, directory.resolve(key.replace('/', '-')));
    }
  }

  /** The name of each object but the catalog ends with its length. */
  private static double bytesOf(List<String> objects) {
    return objects.stream()
        .filter(key -> key.contains("."))
        .mapToDouble(key -> Long.parseLong(key.substring(key.lastIndexOf('.') + 1)))
        .sum();
  }

  /** Returns the seconds of a whole command. */
  private double run(String prefix, String... command) throws IOException, InterruptedException {
    Map<String, String> environment = new HashMap<>(bucket.environment());
    environment.putAll(
        Map.of(
            "SLUICE_HEAP",
            "256m",
            "SLUICE_backup_target",
            LocalBucket.URL + "/" + prefix,
            "SLUICE_backup_keep",
            "1"));
    long startNs = System.nanoTime();
    node.maintain(environment, command);
    return Figures.secondsSince(startNs);
  }
}
