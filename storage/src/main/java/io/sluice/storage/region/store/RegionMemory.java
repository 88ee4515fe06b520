package io.sluice.storage.region.store;

import io.sluice.common.sync.Route;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.AppliedWrites;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a region that is in memory: the image as of the last applied entry, the open
 * memtable, and closed ranges until they are durable. One thread applies, one flushes, one merges,
 * any thread reads.
 */
final class RegionMemory {
  static final long NONE = Long.MAX_VALUE;

  /** Limit of closed ranges that wait for the flusher. */
  private static final int RANGES_SEALING_MAX = 3;

  /** Waiting writers check again after this time, or when a range is durable. */
  private static final long WRITERS_LOOK_MS = 50;

  /** Counts memtable bytes of all regions of the node. */
  private final MemoryBudget budget;

  /** Guards everything below; never held during I/O. */
  private final Object lock = new Object();

  /** Changed under the lock only; the applying thread, which changes it, reads it without. */
  private volatile RegionImage image;

  private RangeRows open = new RangeRows();
  private volatile long openStart;
  private final StreamedRanges streamed;

  /** The open range's first entry, {@link #NONE} as long as it has none. */
  private long openFirst = NONE;

  private volatile boolean idle = true;

  /** Whether points or series were added since {@link #inserted}. For the applying thread only. */
  private boolean insertedData;

  private List<Change> changes = new ArrayList<>();

  /** Where {@link #changes} has the latest value of each frequently replaced state. */
  private final Map<Replaced, Integer> latestChanges = new HashMap<>();

  /** Identifies a state of which each change replaces the whole. */
  private record Replaced(Class<? extends Change> kind, Object owner) {}

  /** As of the open range's start. */
  private AppliedWrites writesBefore;

  private List<String> stagedNames = new ArrayList<>();
  private final Deque<SealedRange> sealing = new ArrayDeque<>();
  private volatile boolean closing;
  private boolean closed;

  /** What this region has added to the node's {@link SchemaMemory}. */
  private long schemaBytes;

  /**
   * @param durable the image at the opening
   */
  RegionMemory(RegionImage durable, MemoryBudget budget) {
    this.budget = budget;
    this.image = durable.orders().equals(FileOrders.NONE) ? withDropsPending(durable) : durable;
    this.openStart = durable.index();
    this.writesBefore = durable.writes();
    this.streamed = new StreamedRanges(this::applied, open, budget.spare());
    countSchema();
  }

  /** Before feature level 4, a manifest records a drop but not whether its files were removed. */
  private static RegionImage withDropsPending(RegionImage durable) {
    return durable.withOrders(
        new FileOrders(
            0,
            durable.unsentDrops().stream()
                .map(drop -> new FileOrders.Order(durable.index(), new LogEntry.DropUnsent(drop)))
                .toList()));
  }

  // ---------------------------------------------------------------- the applying thread

  /** Waits until the flusher has caught up enough. It never depends on later entries of the log. */
  void awaitFlusher() throws IOException {
    synchronized (lock) {
      while (sealing.size() > RANGES_SEALING_MAX && !closing) {
        try {
          lock.wait();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new IOException("interrupted while waiting for a flush", e);
        }
      }
      if (closed) {
        throw new IOException("the region is closed");
      }
    }
  }

  /**
   * Like {@link #awaitFlusher()}, to be called before an entry is proposed, and for at most {@code
   * waitMs}: the thread that applies a shared log must not wait for one region.
   */
  boolean awaitFlusher(long waitMs) throws InterruptedException {
    synchronized (lock) {
      long leftMs = waitMs;
      while (sealing.size() > RANGES_SEALING_MAX && !closing && leftMs > 0) {
        lock.wait(WRITERS_LOOK_MS);
        leftMs -= WRITERS_LOOK_MS;
      }
      return sealing.size() <= RANGES_SEALING_MAX || closing;
    }
  }

  /** Waits for free memory: the regions of a node that is catching up could exceed it together. */
  void awaitBudget() throws IOException {
    try {
      budget.awaitApply(this, () -> closing);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for memory", e);
    }
  }

  /** Like {@link #image}, without a lock, for the applying thread only. */
  RegionImage applied() {
    return image;
  }

  /** Returns whether the open range has rows of another route. */
  boolean hasOtherRoute(Route route) {
    return open.hasOtherRoute(route);
  }

  /**
   * Closes the open range if the points may replace points of another route in it, because the
   * files of one range have no order. Call this before anything of their log index is applied.
   */
  void closeIfOverlapping(Route route, List<WrittenPoints> written) {
    if (open.overlaps(route, written)) {
      synchronized (lock) {
        closeRange();
      }
      if (!route.isHere()) {
        streamed.markOverwrite();
      }
    }
  }

  /**
   * Adds the points of an accepted entry. Readers do not see them before {@link #inserted}.
   *
   * @param decided changes that give the schema all their series
   * @param rows number of rows in the entry
   * @return the number of points
   */
  long insert(
      long index, Route route, List<WrittenPoints> written, List<Change> decided, int rows) {
    if (!decided.isEmpty()) {
      synchronized (lock) {
        replay(decided);
      }
    }
    if (route.isHere()) {
      streamed.writing(index, written);
    }
    long bytesBefore = open.bytes();
    long pointsBefore = open.points();
    open.append(index, route, withSchemaSpecs(written), rows);
    budget.take(open.bytes() - bytesBefore);
    long points = open.points() - pointsBefore;
    insertedData |= points > 0 || !decided.isEmpty();
    return points;
  }

  private List<WrittenPoints> withSchemaSpecs(List<WrittenPoints> written) {
    List<WrittenPoints> stored = new ArrayList<>(written.size());
    DeviceSchema device = null;
    for (WrittenPoints series : written) {
      if (series.run() != null) {
        if (device == null || !device.device().equals(series.device())) {
          device = image.schema().get(series.device());
        }
        SeriesSpec spec = device.spec(series.spec().measurement());
        stored.add(new WrittenPoints(device.device(), series.aligned(), spec, series.run()));
      }
    }
    return stored;
  }

  /**
   * Makes the points of {@code index} visible.
   *
   * @param parts of writes that are recorded as applied
   */
  void inserted(long term, long index, List<WritePart> parts) {
    synchronized (lock) {
      if (insertedData) {
        pendingFrom(index);
      }
      remember(parts, index);
      advance(term, index, insertedData ? index : image.lastDataIndex());
    }
    insertedData = false;
  }

  /**
   * Carries out the decision on an entry. If it concerns devices with rows in memory, the open
   * range is closed first.
   *
   * @param decided the decision's changes, and those that follow from them
   * @param staged names of staged files to remove once this is durable
   */
  void replay(
      long term,
      long index,
      EntryRules.Decision decision,
      List<Change> decided,
      List<String> staged) {
    boolean holdsRows =
        decision.devices().stream().anyMatch(open::holds) || decision.sealsAll() && !open.empty();
    synchronized (lock) {
      if (holdsRows) {
        closeRange();
      }
      streamed.applying(index, decision.sealsAll(), decided);
      if (!decided.isEmpty() || !staged.isEmpty()) {
        pendingFrom(index);
      }
      replay(decided);
      advance(term, index, decision.changesData() ? index : image.lastDataIndex());
      stagedNames.addAll(staged);
    }
  }

  /** Adds an order. The log keeps its entry until the range is durable. */
  void ordered(long index, LogEntry.FileOrder order) {
    synchronized (lock) {
      pendingFrom(index);
      image = image.withOrders(image.orders().with(index, order));
    }
  }

  /** Records the part as applied. */
  void remember(WritePart part, long index) {
    synchronized (lock) {
      remember(List.of(part), index);
    }
  }

  private void remember(List<WritePart> parts, long index) {
    AppliedWrites writes = image.writes();
    for (WritePart part : parts) {
      writes = writes.with(part, index);
    }
    if (writes != image.writes()) {
      pendingFrom(index);
      image = image.replay(new Change.WritesApplied(writes));
    }
  }

  private void pendingFrom(long index) {
    idle = false;
    if (openFirst == NONE) {
      openFirst = index;
    }
  }

  /** Closes the open range at {@code index}. */
  void seal(long term, long index) {
    synchronized (lock) {
      advance(term, index, image.lastDataIndex());
      closeRange();
    }
  }

  /** Closes the open range if it has rows, which come from a backup. */
  void sealRestored() {
    synchronized (lock) {
      if (!open.empty()) {
        closeRange(/* fromBackup= */ true);
      }
    }
  }

  /** Nothing changes at {@code index}. */
  void passed(long term, long index) {
    synchronized (lock) {
      if (index > image.index()) {
        advance(term, index, image.lastDataIndex());
      }
    }
  }

  private void replay(List<Change> decided) {
    image = image.replay(decided);
    decided.forEach(this::recordChange);
    countSchema();
  }

  /** Keeps only the last value of a state that changes with every changeset. */
  private void recordChange(Change change) {
    Replaced state = null;
    if (change instanceof Change.AppliedPositionSet set) {
      state = new Replaced(Change.AppliedPositionSet.class, set.source());
    } else if (change instanceof Change.CheckpointSet set) {
      state = new Replaced(Change.CheckpointSet.class, set.checkpoint().source());
    } else if (change instanceof Change.CheckpointRemoved removed) {
      state = new Replaced(Change.CheckpointSet.class, removed.source());
    } else if (change instanceof Change.SourceProgressSet set) {
      state = new Replaced(Change.SourceProgressSet.class, set.progress().source());
    } else if (change instanceof Change.HorizonSet set) {
      state =
          new Replaced(
              Change.HorizonSet.class, List.of(set.horizon().cluster(), set.horizon().database()));
    } else if (change instanceof Change.DeferralsSet set) {
      state = new Replaced(Change.DeferralsSet.class, set.pipeNumber());
    } else if (change instanceof Change.PipeForgotten forgotten) {
      latestChanges.remove(new Replaced(Change.DeferralsSet.class, forgotten.pipeNumber()));
    }
    Integer earlier = state == null ? null : latestChanges.putIfAbsent(state, changes.size());
    if (earlier == null) {
      changes.add(change);
    } else {
      changes.set(earlier, change);
    }
  }

  private void countSchema() {
    long nowBytes = closed ? 0 : image.schemaHeapBytes();
    if (nowBytes != schemaBytes) {
      budget.schema().add(nowBytes - schemaBytes);
      schemaBytes = nowBytes;
    }
  }

  private void advance(long term, long index, long lastDataIndex) {
    image = image.replay(new Change.Advanced(term, index, lastDataIndex));
  }

  /** Closes the open range at the image's index. */
  private void closeRange() {
    closeRange(/* fromBackup= */ false);
  }

  private void closeRange(boolean fromBackup) {
    budget.leaving(open.bytes());
    if (image.writes() != writesBefore) {
      writesBefore = image.writes();
      changes.add(new Change.WritesApplied(writesBefore));
    }
    long keptToMs = keptToMs();
    if (keptToMs != Long.MAX_VALUE) {
      long lastMs = Math.max(keptToMs, open.lastMs());
      // Recorded even without points: it shows that some series has a deadband.
      Change reached = new Change.TimesReached(Math.max(RegionImage.NOTHING_REACHED + 1, lastMs));
      image = image.replay(reached);
      changes.add(reached);
    }
    sealing.add(
        new SealedRange(
            openStart, openFirst, image, open, keptToMs, changes, stagedNames, fromBackup));
    idle = false;
    openStart = image.index();
    openFirst = NONE;
    open = new RangeRows();
    streamed.close(image, keptToMs, open);
    changes = new ArrayList<>();
    latestChanges.clear();
    stagedNames = new ArrayList<>();
  }

  /**
   * The time up to which the open range's points may have replaced earlier ones. None of these may
   * be left out of the file, or the earlier value would reappear. Long.MAX_VALUE while no series
   * has a deadband.
   */
  private long keptToMs() {
    long lastMs = image.reachedMs();
    boolean leavesOut = lastMs != RegionImage.NOTHING_REACHED;
    for (Change change : changes) {
      if (change instanceof Change.PropertiesSet set) {
        leavesOut |= !set.properties().deadband().isEmpty();
      } else if (change instanceof Change.FileAdded added) {
        lastMs = Math.max(lastMs, added.file().times().last());
      }
    }
    return leavesOut ? lastMs : Long.MAX_VALUE;
  }

  // ---------------------------------------------------------------- what becomes durable

  /** The next closed range to make durable, null for none. */
  SealedRange oldestRange() {
    synchronized (lock) {
      return sealing.peek();
    }
  }

  /**
   * Replaces a durable range's memtables by their files, in one step, so that readers see its
   * points exactly once.
   *
   * @param written empty when it had no points
   * @param publishDurable runs in the same step
   */
  void flushed(SealedRange range, List<SealedFile> written, Runnable publishDurable) {
    synchronized (lock) {
      publishDurable.run();
      image = image.withAddedFiles(written);
      sealing.remove();
      idle = sealing.isEmpty() && openFirst == NONE;
      lock.notifyAll();
    }
    range.points().routes().forEach(rows -> rows.table.markFlushed());
    budget.left(range.points().bytes());
    streamed.flushed(range.points());
    budget.evictSpare();
  }

  void merged(Change.FilesMerged change, Runnable publishDurable) {
    synchronized (lock) {
      publishDurable.run();
      image = image.replay(change);
    }
  }

  void finished(FileOrders.Order order) {
    synchronized (lock) {
      image = image.withOrders(image.orders().without(order));
    }
  }

  /** Names of staged files that no durable manifest lists yet. */
  Set<String> pendingStaged() {
    synchronized (lock) {
      Set<String> names = new HashSet<>(stagedNames);
      sealing.forEach(range -> names.addAll(range.stagedNames()));
      return names;
    }
  }

  // ---------------------------------------------------------------- reading

  /** The region as of the last applied entry. */
  RegionImage image() {
    synchronized (lock) {
      return image;
    }
  }

  /**
   * Image and memtables that belong together.
   *
   * @param files taken before this call; the view releases it
   */
  RegionView view(Path directory, FilePins.Pin files) {
    synchronized (lock) {
      List<RegionView.Memory> tables = new ArrayList<>(sealing.size() + 1);
      for (SealedRange range : sealing) {
        for (RangeRows.RouteRows rows : range.points().routes()) {
          tables.add(points(rows, range.endOf(rows), range.end()));
        }
      }
      for (RangeRows.RouteRows rows : open.routes()) {
        tables.add(points(rows, Long.MAX_VALUE, image.index()));
      }
      return new StoreView(Optional.of(directory), image, List.copyOf(tables), files);
    }
  }

  private static StoreView.Points points(RangeRows.RouteRows rows, long end, long appliedIndex) {
    return new StoreView.Points(rows.table, rows.route, rows.firstIndex - 1, end, appliedIndex);
  }

  MemoryRows streamed() {
    return streamed;
  }

  long closedTo() {
    return openStart;
  }

  RegionStore.Unsealed unsealed() {
    synchronized (lock) {
      boolean data = image.lastDataIndex() > Math.max(0, openStart);
      return new RegionStore.Unsealed(
          open.bytes(),
          open.largestBytes(),
          open.pointsPerSeries(),
          streamed.held(),
          data,
          data || openFirst != NONE,
          stagedNames.size(),
          openStart);
    }
  }

  /**
   * Whether everything is in durable ranges. Takes no lock, since thousands of regions are asked at
   * a time.
   */
  boolean idle() {
    return idle;
  }

  /** Index of the first entry that is in no durable range, {@link #NONE} when all are. */
  long firstPending() {
    synchronized (lock) {
      return sealing.stream().mapToLong(SealedRange::first).reduce(openFirst, Math::min);
    }
  }

  /** Heap of the open memtable and of those being written. */
  long bytes() {
    synchronized (lock) {
      return open.bytes() + sealing.stream().mapToLong(range -> range.points().bytes()).sum();
    }
  }

  // ---------------------------------------------------------------- closing

  boolean closing() {
    return closing;
  }

  /** Ends all waits of the applying thread. */
  void beginClose() {
    synchronized (lock) {
      closing = true;
      lock.notifyAll();
    }
  }

  /** Frees the memory; nothing may be applied any more. */
  void close() {
    synchronized (lock) {
      closed = true;
      countSchema();
      lock.notifyAll();
      streamed.clear();
      budget.giveBack(open.bytes());
      sealing.forEach(range -> budget.left(range.points().bytes()));
    }
  }
}
