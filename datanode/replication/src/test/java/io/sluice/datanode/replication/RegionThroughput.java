package io.sluice.datanode.replication;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.NoPeers;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.SharedLogPlace;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Measures regions with fsync: {@code main FOLDER [REGIONS]}. One with a log of its own, without a
 * number; else so many that share one. Tablets of 1000 rows × 10 doubles from two threads that wait
 * for each answer into the first, then single rows into all, many at a time. Not a test.
 */
public final class RegionThroughput {
  private static final int THREADS = 2;
  private static final int TABLETS = 1_500;
  private static final int ROUNDS = 4;

  private RegionThroughput() {}

  public static void main(String[] args) throws Exception {
    Path folder = Files.createTempDirectory(Path.of(args[0]), "throughput");
    RegionHostOptions options =
        new RegionHostOptions(UUID.randomUUID(), 1, folder, "127.0.0.1", 0, RegionOptions.DEFAULT);
    try (RegionHost host =
        RegionHost.open(options, new TsFileSealer(SealOptions.DEFAULT), new NoPeers())) {
      List<LocalRegion> regions = regions(host, args.length > 1 ? Integer.parseInt(args[1]) : 0);
      LocalRegion region = regions.get(0);
      for (int round = 0; round < ROUNDS; round++) {
        tablets(region, round, 1);
        tablets(region, round + ROUNDS, 8);
      }
      for (int round = 0; round < 2; round++) {
        rows(regions, round);
      }
    }
  }

  private static List<LocalRegion> regions(RegionHost host, int sharing) throws Exception {
    List<RegionMember> members = List.of(new RegionMember(1, "127.0.0.1", 1));
    if (sharing == 0) {
      return List.of(host.create(UUID.randomUUID(), "root.x", members));
    }
    UUID log = UUID.randomUUID();
    host.createShared(log, members);
    host.findSharedBy(region -> Optional.of(new SharedLogPlace(log, "root.x", false)));
    long startMs = MonotonicClock.SYSTEM.nowMs();
    List<LocalRegion> regions = new ArrayList<>();
    for (int i = 0; i < sharing; i++) {
      regions.add(host.use(UUID.randomUUID()).orElseThrow());
    }
    long ms = MonotonicClock.SYSTEM.nowMs() - startMs;
    System.out.printf("%d regions made in %d ms%n", sharing, ms);
    return regions;
  }

  private static void tablets(LocalRegion region, int round, int inFlight) throws Exception {
    long startMs = MonotonicClock.SYSTEM.nowMs();
    List<Thread> threads = new ArrayList<>();
    for (int t = 0; t < THREADS; t++) {
      int thread = t;
      threads.add(new Thread(() -> write(region, thread, round, inFlight)));
    }
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
    long ms = MonotonicClock.SYSTEM.nowMs() - startMs;
    long points = (long) THREADS * TABLETS * 10_000;
    region.flush().get();
    long allMs = MonotonicClock.SYSTEM.nowMs() - startMs;
    System.out.printf(
        "tablets, %d in flight per thread: %.2f million points/s acknowledged (%d ms), %.2f"
            + " durable in files%n",
        inFlight, points / 1000.0 / ms, ms, points / 1000.0 / allMs);
  }

  private static void write(LocalRegion region, int thread, int round, int inFlight) {
    List<CompletableFuture<?>> open = new ArrayList<>();
    for (int i = 0; i < TABLETS; i++) {
      long firstTime = ((long) round * TABLETS + i) * 1_000;
      LogEntry tablet = Writes.tablet("root.x.d" + (thread * 50 + i % 50), firstTime, 1_000, 10);
      open.add(
          region
              .propose(tablet)
              .thenAccept(
                  result -> {
                    if (!(result instanceof Applied)) {
                      throw new IllegalStateException(result.toString());
                    }
                  }));
      if (open.size() >= inFlight) {
        open.remove(0).join();
      }
    }
    open.forEach(CompletableFuture::join);
  }

  private static void rows(List<LocalRegion> regions, int round) throws Exception {
    int rows = 50_000;
    long startMs = MonotonicClock.SYSTEM.nowMs();
    List<CompletableFuture<?>> open = new ArrayList<>();
    for (int i = 0; i < rows; i++) {
      LocalRegion region = regions.get(i % regions.size());
      open.add(region.propose(Writes.row("root.x.r", "s", (long) round * rows + i, i)));
      if (open.size() >= 512) {
        open.remove(0).join();
      }
    }
    for (CompletableFuture<?> answer : open) {
      answer.join();
    }
    long ms = MonotonicClock.SYSTEM.nowMs() - startMs;
    System.out.printf("single rows, 512 in flight: %d rows/s%n", rows * 1000L / ms);
    startMs = MonotonicClock.SYSTEM.nowMs();
    int alone = 1_000;
    for (int i = 0; i < alone; i++) {
      LocalRegion region = regions.get(i % regions.size());
      region.propose(Writes.row("root.x.a", "s", (long) round * rows + i, i)).join();
    }
    ms = MonotonicClock.SYSTEM.nowMs() - startMs;
    System.out.printf("single rows, one after another: %d rows/s%n", alone * 1000L / ms);
  }
}
