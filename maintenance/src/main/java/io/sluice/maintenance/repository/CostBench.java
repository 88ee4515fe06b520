package io.sluice.maintenance.repository;

import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.config.BackupParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.time.MonotonicClock;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.StoredFile.Chunk;
import io.sluice.maintenance.store.Stripe;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;

/**
 * {@code bench --backup-cost}: counts what the hourly backups of a standalone node ask of a mock
 * bucket, with the default parameters. The old data is synthetic, and no node runs.
 */
public final class CostBench {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final int CHUNK_BYTES = 4 << 20;
  private static final int FILE_CHUNKS = 16;
  private static final int MONTH_HOURS = 730;

  /** The retention begins to remove backups after 24 hours. */
  private static final int HOURS = 30;

  private static final int MEASURED_HOURS = 5;

  /** Five files in each hour are 3 TB in a year. A sixth, the log, is replaced. */
  private static final int NEW_FILES = 5;

  private final Random random = new Random(1);
  private final NavigableMap<String, StoredFile> files = new TreeMap<>();
  private final Map<String, Stripe> stripes = new TreeMap<>();
  private final BackupKey key = BackupKey.generate();
  private final MockBucket bucket = new MockBucket(key);
  private final RepositoryRun.Terms terms;

  private record Hour(BackupCost cost, long listedObjects, long elapsedMs) {}

  private interface Chunks {
    Chunk next() throws IOException;
  }

  private CostBench(Path cache) {
    terms =
        new RepositoryRun.Terms(
            new BackupCatalog.Owner(CLUSTER, CLUSTER),
            0,
            0,
            defaultOf(BackupParameters.KEEP),
            new RegularCheck(
                defaultOf(BackupParameters.INTERVAL),
                defaultOf(BackupParameters.CHECK_INTERVAL),
                defaultOf(BackupParameters.CHECK_BUDGET)),
            cache,
            Optional.empty());
  }

  private static <T> T defaultOf(Parameter<T> parameter) {
    return parameter.type().parse(parameter.defaultText());
  }

  /** Prints a table for this number of objects, and for ten times as many. */
  public static void run(int objects, PrintStream out) throws IOException {
    out.println(
        "| Objects | Listed objects | Requests | Uploaded MB, without new data | Downloaded MB | Seconds | Checked GB per month | Days for all checks |");
    for (int size : List.of(objects, 10 * objects)) {
      Path cache = Files.createTempDirectory("sluice-bench");
      try {
        List<Hour> hours = new CostBench(cache).measure(size);
        out.printf(
            Locale.ROOT,
            "| %,d | %,d | %,d | %.1f | %.1f | %.1f | %.1f | %,d |%n",
            size,
            median(hours, Hour::listedObjects),
            median(hours, hour -> hour.cost.own().requests()),
            median(hours, hour -> hour.cost.own().uploadedBytes()) / 1e6,
            median(hours, hour -> hour.cost.own().downloadedBytes()) / 1e6,
            median(hours, Hour::elapsedMs) / 1e3,
            hours.get(MEASURED_HOURS - 1).cost.month().checkedBytes() / 1e9 * MONTH_HOURS / HOURS,
            median(hours, hour -> hour.cost.checkDays()));
      } finally {
        DurableFiles.deleteTree(cache);
      }
    }
  }

  private static long median(List<Hour> hours, ToLongFunction<Hour> figure) {
    return hours.stream().mapToLong(figure).sorted().toArray()[hours.size() / 2];
  }

  private List<Hour> measure(int objects) throws IOException {
    bucket.put(
        StoredCatalog.NAME,
        key.encrypt(StoredCatalog.NAME, CatalogText.write(BackupCatalog.EMPTY)));
    for (int file = 0; file < objects / (FILE_CHUNKS + 1); file++) {
      addFile(this::pretendedChunk);
    }
    List<Hour> hours = new ArrayList<>();
    for (int hour = 0; hour < HOURS; hour++) {
      hours.add(backUp(Duration.ofHours(hour).toMillis()));
    }
    return hours.subList(HOURS - MEASURED_HOURS, HOURS);
  }

  private Chunk pretendedChunk() {
    var chunk =
        new Chunk(
            random.nextLong(),
            random.nextLong(),
            random.nextLong(),
            random.nextLong(),
            CHUNK_BYTES);
    bucket.pretend(key.nameOf(chunk).writtenBy(1, CHUNK_BYTES + BackupKey.OVERHEAD_BYTES));
    return chunk;
  }

  private void addFile(Chunks source) throws IOException {
    putFile(String.format(Locale.ROOT, "%s/files/%020d.tsfile", CLUSTER, files.size()), source);
  }

  private void putFile(String name, Chunks source) throws IOException {
    List<Chunk> chunks = new ArrayList<>();
    while (chunks.size() < FILE_CHUNKS) {
      chunks.add(source.next());
    }
    files.put("home/" + name, new StoredFile(0, chunks));
    stripes.put(name, new Stripe(source.next(), chunks));
  }

  private Hour backUp(long nowMs) throws IOException {
    long listedBefore = bucket.listedObjects();
    long startMs = MonotonicClock.SYSTEM.nowMs();
    var run = new RepositoryRun(new Repository(bucket, key), terms, nowMs);
    try (run) {
      Chunks fresh =
          () ->
              run.chunks().add(ByteBuffer.allocate(Long.BYTES).putLong(random.nextLong()).array());
      for (int file = 0; file < NEW_FILES; file++) {
        addFile(fresh);
      }
      putFile("log", fresh);
      var node = new NodeBackup(0, 1, nowMs, Map.of(), Map.of(), files);
      run.complete(new BackupIndex(CLUSTER, List.of(node), List.copyOf(stripes.values())));
    }
    return new Hour(
        run.report(0, /* targetInHome= */ false).cost(),
        bucket.listedObjects() - listedBefore,
        MonotonicClock.SYSTEM.nowMs() - startMs);
  }
}
