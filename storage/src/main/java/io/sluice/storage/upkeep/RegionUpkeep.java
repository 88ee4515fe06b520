package io.sluice.storage.upkeep;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.status.StatusException;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.MergedRollups;
import io.sluice.storage.rollup.Rollup;
import io.sluice.storage.rollup.RollupSet;
import io.sluice.storage.rollup.Rollups;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the {@link RollupPlan} of one region. One thread calls {@link #step}. */
public final class RegionUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(RegionUpkeep.class);

  /** A file that has not got a rollup is tried again after this time. */
  private static final long RETRY_MS = TimeUnit.DAYS.toMillis(1);

  private final Rollups rollups;
  private final Path directory;
  private final Set<Long> excluded = new HashSet<>();
  private long retryAtMs = Long.MIN_VALUE;

  /** The files for which nothing was left to do, or null. */
  private List<SealedFile> finished;

  private volatile long waitingBytes;

  public RegionUpkeep(Rollups rollups, Path directory) {
    this.rollups = rollups;
    this.directory = directory;
  }

  long waitingBytes() {
    return waitingBytes;
  }

  /**
   * Makes one change, and returns false if none is due. The caller keeps the files from being
   * removed.
   *
   * @param hasRoom whether the disk has room for a further rollup
   */
  @SuppressWarnings("ReferenceEquality") // A region keeps its list until its files change.
  public boolean step(List<SealedFile> files, boolean hasRoom, long nowMs) throws IOException {
    if (nowMs >= retryAtMs) {
      retryAtMs = nowMs + RETRY_MS;
      excluded.clear();
      finished = null;
    }
    RollupSet set = rollups.of(directory);
    if (files == finished && set.all().stream().noneMatch(Rollup::isDamaged)) {
      return false;
    }
    finished = null;
    var plan = new RollupPlan(files, set, file -> excluded.contains(Rollup.fingerprint(file)));
    waitingBytes = plan.waitingBytes();
    List<Rollup> kept = plan.kept();
    rollups.keepOnly(directory, kept);
    boolean changed = kept.size() < set.all().size() || (hasRoom && write(plan, set));
    finished = changed || !hasRoom ? null : files;
    return changed;
  }

  private boolean write(RollupPlan plan, RollupSet set) throws IOException {
    Optional<RollupPlan.Merge> merge = plan.merge();
    List<SealedFile> batch = plan.batch();
    if (merge.isPresent()) {
      rollups.add(directory, new MergedRollups(set, merge.get().inputs()), merge.get().rollups());
    } else if (!batch.isEmpty()) {
      build(batch);
    }
    return merge.isPresent() || !batch.isEmpty();
  }

  private void build(List<SealedFile> batch) throws IOException {
    var rollup = new NewRollup(rollups.widths(), NewRollup.SHARE);
    for (SealedFile file : batch) {
      if (rollup.isFull()) {
        break;
      }
      try {
        rollup.add(file);
      } catch (IOException | StatusException | RuntimeException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException("the node is stopping");
        }
        LOG.info("{} gets no rollup: {}", file.path(), FileTrouble.textOf(e));
        excluded.add(Rollup.fingerprint(file));
      }
    }
    if (rollup.fit()) {
      rollups.add(directory, rollup, List.of());
    } else {
      rollup.inputs().forEach(file -> excluded.add(Rollup.fingerprint(file)));
    }
  }

  void close() {
    rollups.forget(directory);
  }
}
