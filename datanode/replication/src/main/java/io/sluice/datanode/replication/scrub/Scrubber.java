package io.sluice.datanode.replication.scrub;

import io.sluice.common.status.StatusException;
import io.sluice.common.thread.NodeRuntime;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.RegionScrub;
import io.sluice.storage.region.scrub.BackedUpFiles;
import io.sluice.storage.region.scrub.CorruptFileRegister;
import io.sluice.storage.region.scrub.ScrubOptions;
import io.sluice.storage.region.scrub.ScrubReport;
import io.sluice.storage.region.scrub.ScrubRound;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at a node's sealed files, one at a time: what statements ask for first, then what somebody
 * found corrupt, repairs that are due, and the round through all of them, paced. One thread calls
 * {@link #step}; everything else is thread-safe.
 */
public final class Scrubber implements RegionScrub {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  /** New files, settings and regions are seen this late. */
  private static final long REST_MS_MAX = 1_000;

  /** The place in a round is written this often. */
  private static final long WRITE_PLACE_MS = 30_000;

  private static final long AFTER_FAILURE_MS = 10_000;
  private static final long FLUSH_WAIT_MS = 30_000;

  /** During a round, the sizes of all files are added up this often. */
  private static final long MEASURE_MS = 60_000;

  private final Supplier<Collection<RegionReplica>> replicas;
  private final Predicate<UUID> unwritten;
  private final CorruptFileRegister corrupt;
  private final FileRepair repair;
  private final RepairFromBackup fromBackup;
  private final Consumer<Path> doubted;
  private final ScrubCheckpoint place;
  private final Times times;
  private final ScrubJobs jobs;
  private final AtomicLong filesRead = new AtomicLong();
  private final AtomicLong bytesRead = new AtomicLong();
  private final AtomicLong filesRepaired = new AtomicLong();
  private volatile ScrubOptions options = ScrubOptions.ONLY_WHEN_ASKED;

  /** Written by the thread that calls {@link #step}; null before the first. */
  private volatile ScrubRound round;

  private ScrubRound written;
  private long writtenAtMs;
  private long storedBytes;
  private long measureAtMs = Long.MIN_VALUE;
  private boolean overrunLogged;

  /** Rests between two changesets of a file. */
  @FunctionalInterface
  interface Rest {
    void forMs(long ms) throws InterruptedException;
  }

  /**
   * @param wall for the interval between two rounds, which a restart does not end
   */
  record Times(WallClock wall, MonotonicClock clock, Rest rest) {}

  /**
   * @param doubted told of a file that is not what it was when somebody read it
   */
  Scrubber(
      Supplier<Collection<RegionReplica>> replicas,
      Predicate<UUID> unwritten,
      CorruptFileRegister corrupt,
      FileRepair repair,
      BackedUpFiles backups,
      Consumer<Path> doubted,
      ScrubCheckpoint place,
      Times times) {
    this.replicas = replicas;
    this.unwritten = unwritten;
    this.corrupt = corrupt;
    this.repair = repair;
    this.fromBackup = new RepairFromBackup(backups, doubted, times.clock());
    this.doubted = doubted;
    this.place = place;
    this.times = times;
    this.jobs = new ScrubJobs(times.clock());
  }

  /**
   * Creates the scrubber of a node.
   *
   * @param folder where the place in a round is kept
   * @param unwritten whether a region is hosted here and has no replica because it has no rows yet
   */
  public static Scrubber of(
      Path folder,
      Supplier<Collection<RegionReplica>> replicas,
      Predicate<UUID> unwritten,
      ReplicaContext shared) {
    Consumer<Path> removed = shared.merging().files().removed();
    return new Scrubber(
        replicas,
        unwritten,
        shared.corrupt(),
        new FileRepair(shared.peers(), shared.corrupt(), removed),
        shared.merging().files().backups(),
        removed,
        new ScrubCheckpoint(folder.resolve("scrub-place")),
        new Times(WallClock.SYSTEM, shared.runtime().clock(), TimeUnit.MILLISECONDS::sleep));
  }

  public void pace(ScrubOptions fresh) {
    options = fresh;
  }

  /** Since the process started. */
  public ScrubFigures figures() {
    return new ScrubFigures(
        filesRead.get(), bytesRead.get(), corrupt.all().size(), filesRepaired.get(), overdueMs());
  }

  private long overdueMs() {
    ScrubRound current = round;
    return current == null ? 0 : current.overdueMs(times.wall().nowMs(), options.intervalMs());
  }

  @Override
  public long begin(Collection<UUID> regions) throws StatusException {
    return jobs.begin(regions);
  }

  @Override
  public Progress await(long scrub, long waitMs) throws StatusException {
    return jobs.await(scrub, waitMs);
  }

  /** Calls {@link #step}, and returns the pause before the next call. Never throws. */
  public long work() {
    try {
      return step();
    } catch (InterruptedIOException | ClosedByInterruptException e) {
      LOG.debug("The host is closing", e);
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("Cannot check sealed files; trying again in {} ms", AFTER_FAILURE_MS, e);
    }
    return AFTER_FAILURE_MS;
  }

  /**
   * Does the next thing there is to do.
   *
   * @return how long there is nothing else, in milliseconds
   * @throws InterruptedIOException when it was told to stop
   */
  long step() throws IOException {
    ScrubJobs.Job job = jobs.next();
    if (job != null) {
      carryOut(job);
      return 0;
    }
    corrupt.keepOnly((region, file) -> listed(region, file));
    if (suspects() || repairs()) {
      return 0;
    }
    return goOnWithRound();
  }

  private boolean listed(UUID region, SealedFile file) {
    RegionReplica replica = replica(region);
    return replica != null && replica.store().durable().files().contains(file);
  }

  private RegionReplica replica(UUID region) {
    return replicas.get().stream()
        .filter(each -> each.id().equals(region))
        .findFirst()
        .orElse(null);
  }

  // ---------------------------------------------------------------- on demand

  private void carryOut(ScrubJobs.Job job) throws IOException {
    fromBackup.forgetAnswers();
    try {
      for (UUID region : job.regions()) {
        RegionReplica replica = replica(region);
        if (replica != null && jobs.wanted(job)) {
          jobs.report(job, report(replica, job));
        } else if (replica == null && unwritten.test(region)) {
          jobs.report(job, ScrubReport.none(region));
        }
      }
    } finally {
      jobs.done(job);
    }
  }

  /** A received file can be repaired only once it is in the manifest. */
  private static void listLoadedFiles(RegionReplica replica) {
    long durableIndex = replica.store().durable().index();
    try (RegionView view = replica.store().view()) {
      if (!replica.leads() || view.files().stream().allMatch(file -> file.end() <= durableIndex)) {
        return;
      }
    }
    NodeRuntime.orAfter(FLUSH_WAIT_MS, null, replica.flush()).join();
  }

  private ScrubReport report(RegionReplica replica, ScrubJobs.Job job) throws IOException {
    listLoadedFiles(replica);
    int files = 0;
    int corruptCount = 0;
    long bytes = 0;
    List<ScrubReport.Found> found = new ArrayList<>();
    for (SealedFile file : replica.store().durable().files()) {
      if (!jobs.wanted(job)) {
        break;
      }
      ChecksumCheck.Result result = look(replica, file, false);
      if (result.verdict() == ChecksumCheck.Verdict.GONE) {
        continue;
      }
      files++;
      bytes += file.lengthBytes();
      jobs.checked(job, file.lengthBytes());
      if (result.verdict() == ChecksumCheck.Verdict.DAMAGED) {
        ScrubReport.Found one = repaired(replica, file, result.why());
        corruptCount++;
        if (found.size() < ScrubReport.CORRUPT_MAX) {
          found.add(one);
        }
      }
    }
    return new ScrubReport(replica.id(), files, bytes, found, corruptCount);
  }

  // ---------------------------------------------------------------- by itself

  /** Whether there was one. */
  private boolean suspects() throws IOException {
    Path path = corrupt.nextSuspect().orElse(null);
    if (path == null) {
      return false;
    }
    for (RegionReplica replica : replicas.get()) {
      for (SealedFile file : replica.store().durable().files()) {
        if (path.equals(file.path())) {
          lookAndRepair(replica, file);
          return true;
        }
      }
    }
    return true;
  }

  /** Reads the file again first, because the error may have passed. */
  private boolean repairs() throws IOException {
    CorruptFileRegister.Corrupt due = corrupt.due(times.clock().nowMs()).orElse(null);
    RegionReplica replica = due == null ? null : replica(due.region());
    if (replica == null) {
      return false;
    }
    lookAndRepair(replica, due.file());
    return true;
  }

  private long goOnWithRound() throws IOException {
    long repairInMs = corrupt.dueInMs(times.clock().nowMs());
    if (options.intervalMs() == 0) {
      return Math.min(repairInMs, REST_MS_MAX);
    }
    long nowMs = times.wall().nowMs();
    if (round == null) {
      round = place.read(nowMs);
    }
    ScrubRound.Next next = round.next(this::files, nowMs, options.intervalMs());
    if (next instanceof ScrubRound.Next.Check check) {
      measureStoredBytes();
      logOverrun();
      RegionReplica replica = replica(check.region());
      if (replica != null) {
        lookAndRepair(replica, check.file());
      }
      round = check.then();
    } else if (next instanceof ScrubRound.Next.Finish finish) {
      LOG.info("Scrub: every sealed file was checked; {} are corrupt now", corrupt.all().size());
      round = finish.then();
      overrunLogged = false;
    }
    writePlace(round.over());
    long restMs = next instanceof ScrubRound.Next.Rest rest ? rest.forMs() : 0;
    return Math.min(Math.min(restMs, repairInMs), REST_MS_MAX);
  }

  private void measureStoredBytes() {
    long nowMs = times.clock().nowMs();
    if (nowMs >= measureAtMs) {
      storedBytes =
          files().values().stream().flatMap(List::stream).mapToLong(SealedFile::lengthBytes).sum();
      measureAtMs = nowMs + MEASURE_MS;
    }
  }

  private void logOverrun() {
    if (!overrunLogged && overdueMs() > 0) {
      overrunLogged = true;
      LOG.warn(
          "The scrub has not verified all {} bytes of this node within dn_scrub_interval_in_ms"
              + " ({}), so corrupt files are found later. {}",
          storedBytes,
          options.intervalMs(),
          options.bytesPerSecond() > 0
              ? "Raise dn_scrub_bytes_per_second, or set it to -1 for an automatic rate."
              : "Unless the node was stopped, its disk is too slow. Raise the interval.");
    }
  }

  private SortedMap<UUID, List<SealedFile>> files() {
    SortedMap<UUID, List<SealedFile>> files = new TreeMap<>();
    for (RegionReplica replica : replicas.get()) {
      files.put(replica.id(), replica.store().durable().files());
    }
    return files;
  }

  /** A place that is lost costs a look at files that were looked at: not every one is written. */
  private void writePlace(boolean atOnce) throws IOException {
    long nowMs = times.clock().nowMs();
    if (!round.equals(written) && (atOnce || nowMs - writtenAtMs >= WRITE_PLACE_MS)) {
      place.write(round);
      written = round;
      writtenAtMs = nowMs;
    }
  }

  // ---------------------------------------------------------------- one file

  private void lookAndRepair(RegionReplica replica, SealedFile file) throws IOException {
    ChecksumCheck.Result result = look(replica, file, true);
    if (result.verdict() == ChecksumCheck.Verdict.DAMAGED) {
      repaired(replica, file, result.why());
    }
  }

  private ChecksumCheck.Result look(RegionReplica replica, SealedFile file, boolean paced)
      throws IOException {
    ChecksumCheck.Result result = ChecksumCheck.at(replica.store(), file, new Paced(paced));
    if (result.verdict() == ChecksumCheck.Verdict.WHOLE) {
      filesRead.incrementAndGet();
      corrupt.gone(file.path());
    } else if (result.verdict() == ChecksumCheck.Verdict.DAMAGED) {
      filesRead.incrementAndGet();
      if (corrupt.found(replica.id(), file, result.why(), times.clock().nowMs())) {
        LOG.error("Region {}: {}; it is given to nobody", replica.id(), result.why());
      }
      doubted.accept(file.path());
    }
    return result;
  }

  private ScrubReport.Found repaired(RegionReplica replica, SealedFile file, String why)
      throws InterruptedIOException {
    RegionStore store = replica.store();
    FileRepair.Outcome outcome = repair.repair(store, replica.log().others(), file);
    String source;
    try {
      source =
          outcome.repaired()
              ? "DataNode " + outcome.whence()
              : "backup " + fromBackup.repair(store, file);
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("the node is closing");
      }
      String whyNot = outcome.whyNot() + "; " + e.getMessage();
      corrupt.tried(file, times.clock().nowMs(), outcome.nowhereElse());
      LOG.error("Region {}: {} is not repaired: {}", replica.id(), file.path(), whyNot);
      return new ScrubReport.Found(
          file.path().toString(), file.lengthBytes(), false, why + "; not repaired: " + whyNot);
    }
    corrupt.gone(file.path());
    filesRepaired.incrementAndGet();
    LOG.warn("Region {}: {} is repaired from {}", replica.id(), file.path(), source);
    return new ScrubReport.Found(
        file.path().toString(), file.lengthBytes(), true, why + "; restored from " + source);
  }

  /** Reads as fast as it may. */
  private final class Paced implements FileKey.Pace {
    private final boolean paced;
    private long lastMs = times.clock().nowMs();

    private Paced(boolean paced) {
      this.paced = paced;
    }

    @Override
    public void read(int bytes) throws IOException {
      bytesRead.addAndGet(bytes);
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("the node is closing");
      }
      // Whoever waits for a statement waits for this file at full speed.
      long pauseMs =
          paced && !jobs.waiting()
              ? options.pauseMs(bytes, times.clock().nowMs() - lastMs, storedBytes)
              : 0;
      if (pauseMs > 0) {
        try {
          times.rest().forMs(pauseMs);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new InterruptedIOException("the node is closing");
        }
      }
      lastMs = times.clock().nowMs();
    }
  }
}
