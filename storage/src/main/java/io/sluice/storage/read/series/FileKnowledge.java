package io.sluice.storage.read.series;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.Rollups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** What the scans of a node know of its regions' files without reading them. Thread-safe. */
public final class FileKnowledge {
  private static final long SEARCH_BYTES_MAX =
      Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 50);

  /** Releases the list of a deleted region. */
  private static final Duration IDLE_MAX = Duration.ofDays(1);

  private final Rollups rollups;
  private final AtomicLong versions = new AtomicLong();
  private final Cache<Path, FileList> lists =
      Caffeine.newBuilder().expireAfterAccess(IDLE_MAX).executor(Runnable::run).build();
  private final Cache<FirstPoints.Question, FirstPoints.Search> searches =
      Caffeine.newBuilder()
          .maximumWeight(SEARCH_BYTES_MAX)
          .weigher((FirstPoints.Question question, FirstPoints.Search search) -> search.heapBytes())
          .executor(Runnable::run)
          .build();

  public FileKnowledge(Rollups rollups) {
    this.rollups = rollups;
  }

  Rollups rollups() {
    return rollups;
  }

  Cache<FirstPoints.Question, FirstPoints.Search> searches() {
    return searches;
  }

  /** Returns a list that has at least the files of a view that overlap a range. */
  @SuppressWarnings("ReferenceEquality") // A region keeps its list until its files change.
  FileList filesOf(RegionView view, TimeRange times) {
    if (view.directory().isEmpty()) {
      return FileList.EMPTY.followedBy(
          view.files().stream()
              .filter(file -> file.times().overlaps(times))
              .sorted(Comparator.comparingLong(SealedFile::end))
              .toList(),
          0);
    }
    List<SealedFile> files = view.files();
    return lists
        .asMap()
        .compute(
            view.directory().get(),
            (directory, last) ->
                last != null && last.files() == files
                    ? last
                    : (last == null ? FileList.EMPTY : last)
                        .followedBy(files, versions.incrementAndGet()));
  }
}
