package io.sluice.datanode.routing;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RegionFigures;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A region that records its calls and gives prepared answers. */
public final class FakeRegion implements LocalRegion {
  public final UUID id;
  public final String database;
  public final Path staging;
  public final List<LogEntry> entries = new CopyOnWriteArrayList<>();
  public final List<WriteId> writes = new CopyOnWriteArrayList<>();
  public final List<SeriesInfo> series = new CopyOnWriteArrayList<>();
  public final AtomicInteger openViews = new AtomicInteger();
  public final List<DurableImage.Entry> durable = new CopyOnWriteArrayList<>();
  public final AtomicInteger openImages = new AtomicInteger();
  public volatile boolean leads = true;
  public volatile boolean held;
  public volatile OptionalInt leader = OptionalInt.empty();
  public volatile CompletableFuture<ApplyResult> barrier;
  public volatile ApplyResult answer;
  public volatile RegionImage image = RegionImage.EMPTY;

  /** What a flush answers; null for the answer of a proposed seal. */
  public volatile CompletableFuture<ApplyResult> flushes;

  public FakeRegion(UUID id, String database, Path staging) {
    this.id = id;
    this.database = database;
    this.staging = staging;
  }

  @Override
  public UUID id() {
    return id;
  }

  @Override
  public String database() {
    return database;
  }

  @Override
  public boolean leads() {
    return leads;
  }

  @Override
  public OptionalInt leader() {
    return leader;
  }

  @Override
  public CompletableFuture<ApplyResult> readBarrier() {
    CompletableFuture<ApplyResult> set = barrier;
    if (set != null) {
      return set;
    }
    return CompletableFuture.completedFuture(
        leads
            ? new ApplyResult.Applied(entries.size())
            : new ApplyResult.Unavailable(StatusCode.REGION_NOT_HERE, "does not lead"));
  }

  @Override
  public ReplicaState state() {
    return new ReplicaState(
        id,
        leads,
        1,
        true,
        List.of(new RegionMember(1, "10.0.0.9", 10_760)),
        List.of(),
        entries.size(),
        0,
        null);
  }

  @Override
  public CompletableFuture<ApplyResult> propose(LogEntry entry, WriteId write) {
    entries.add(entry);
    if (write != null) {
      writes.add(write);
    }
    ApplyResult set = answer;
    return CompletableFuture.completedFuture(
        set == null ? new ApplyResult.Applied(entries.size()) : set);
  }

  @Override
  public CompletableFuture<ApplyResult> flush() {
    CompletableFuture<ApplyResult> set = flushes;
    return set == null ? propose(new LogEntry.Seal()) : set;
  }

  @Override
  public RegionView view() {
    openViews.incrementAndGet();
    List<SeriesInfo> now = new ArrayList<>(series);
    return new RegionView() {
      private boolean closed;

      @Override
      public long appliedIndex() {
        return entries.size();
      }

      @Override
      public List<SeriesInfo> series(List<PathPattern> patterns) {
        return now.stream()
            .filter(info -> patterns.stream().anyMatch(p -> p.matches(info.key().path())))
            .toList();
      }

      @Override
      public List<SeriesInfo> listSeries(
          List<PathPattern> patterns, TagFilter filter, ListingMeter meter) {
        return series(patterns).stream()
            .filter(info -> filter == null || filter.accepts(info.properties().tags()))
            .toList();
      }

      @Override
      public Optional<SeriesInfo> series(SeriesKey key) {
        return now.stream().filter(info -> info.key().equals(key)).findFirst();
      }

      @Override
      public List<Memory> memory() {
        return List.of();
      }

      @Override
      public List<SealedFile> files() {
        return List.of();
      }

      @Override
      public List<Hidden> hidden(SeriesKey key) {
        return List.of();
      }

      @Override
      public long lastDeletion() {
        return 0;
      }

      @Override
      public void close() {
        if (!closed) {
          closed = true;
          openViews.decrementAndGet();
        }
      }
    };
  }

  /** What its image says of sources, and whether its database was dropped. */
  public void change(Change... changes) {
    image = image.replay(List.of(changes));
  }

  @Override
  public RegionImage image() {
    return image;
  }

  @Override
  public void sealSoon() {}

  @Override
  public CompletableFuture<ApplyResult> beginEpoch() {
    return readBarrier();
  }

  /** Returns rows that can only tell whether they are {@link #held}. */
  @Override
  public MemoryRows memoryRows() {
    return (MemoryRows)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {MemoryRows.class},
            (proxy, method, arguments) -> held);
  }

  @Override
  public RegionFigures figures() {
    return new RegionFigures(0, 0, 0, 0, 0);
  }

  @Override
  public long durableIndex() {
    return 0;
  }

  @Override
  public void onAdvance(Runnable listener) {}

  @Override
  public Path stagingFolder() {
    return staging;
  }

  @Override
  public void suspect(Path file) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long lastExpiredIndex() {
    return 0;
  }

  @Override
  public ExpiredPoints expiredPoints() {
    return ExpiredPoints.NONE;
  }

  @Override
  public List<SealedFile> corrupt() {
    return List.of();
  }

  @Override
  public Path replaceCorrupt(SealedFile corrupt, Optional<SealedFile> made) {
    throw new UnsupportedOperationException();
  }

  @Override
  public DurableImage openImage() {
    openImages.incrementAndGet();
    return new DurableImage() {
      private boolean closed;

      @Override
      public List<Entry> entries() {
        return List.copyOf(durable);
      }

      @Override
      public void close() {
        if (!closed) {
          closed = true;
          openImages.decrementAndGet();
        }
      }
    };
  }

  @Override
  public Optional<Path> loadFile(String stagedName, long lengthBytes, int crc32c)
      throws IOException {
    Path staged = staging.resolve(stagedName);
    return Files.isRegularFile(staged)
            && Files.size(staged) == lengthBytes
            && DurableFiles.crc32c(staged) == crc32c
        ? Optional.of(staged)
        : Optional.empty();
  }

  @Override
  public void close() {}

  @Override
  public CompletableFuture<ApplyResult> proposeUnlessEdited(
      LogEntry.LoadPoints load, long readIndex, WriteId write) {
    return propose(load, write);
  }
}
