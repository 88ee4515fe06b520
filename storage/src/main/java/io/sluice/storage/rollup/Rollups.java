package io.sluice.storage.rollup;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.time.TimePrecision;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rollups of a node, by the directory of their region. Any thread may read them, and one thread
 * changes them.
 */
public final class Rollups {
  private static final Logger LOG = LoggerFactory.getLogger(Rollups.class);

  /** The name of their directory in that of a region. */
  public static final String DIRECTORY = "rollups";

  /** The widths that buckets can have. Each is a multiple of the one before. */
  private static final List<Duration> WIDTHS =
      List.of(Duration.ofMinutes(15), Duration.ofHours(1), Duration.ofHours(3), Duration.ofDays(1));

  private static final String SUFFIX = ".rollup";
  private static final String UNFINISHED = "unfinished";

  /** About 5 MB. */
  private static final int CACHED_ENTRIES_MAX = 40_000;

  private final List<Long> widths;
  private final Map<Path, RollupSet> byRegion = new ConcurrentHashMap<>();
  private final Cache<Block, List<DirectoryEntry>> blocks =
      Caffeine.newBuilder()
          .maximumWeight(CACHED_ENTRIES_MAX)
          .weigher((Block block, List<DirectoryEntry> entries) -> entries.size())
          .executor(Runnable::run)
          .build();

  private record Block(Rollup rollup, int number) {}

  public Rollups(TimePrecision precision) {
    this(WIDTHS.stream().map(precision::ticks).toList());
  }

  public Rollups(List<Long> widths) {
    this.widths = widths;
  }

  /** Returns the widths of buckets in ticks, in ascending order. */
  public List<Long> widths() {
    return widths;
  }

  /** Returns the rollups of a region. The first call reads their footers. */
  public RollupSet of(Path region) {
    return byRegion.computeIfAbsent(region, Rollups::load);
  }

  /** Starts to look up one series in a view. */
  public SeriesRollups of(RegionView view, SeriesKey series) {
    return new SeriesRollups(this, view.directory().map(this::of).orElse(RollupSet.EMPTY), series);
  }

  private static RollupSet load(Path region) {
    List<Rollup> found = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(region.resolve(DIRECTORY), "*" + SUFFIX)) {
      for (Path file : files) {
        try {
          found.add(new Rollup(file));
        } catch (IOException e) {
          Rollup.logUnreadable(file, e);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      LOG.debug("{} has no readable rollups", region, e);
    }
    return new RollupSet(found);
  }

  /** Returns the entry of a series, which has no inputs if the rollup does not list it. */
  DirectoryEntry find(Rollup rollup, SeriesKey series) throws IOException {
    var absent = new DirectoryEntry(series, 0, null);
    var block = new Block(rollup, rollup.blockOf(series));
    if (block.number < 0) {
      return absent;
    }
    List<DirectoryEntry> entries = blocks.getIfPresent(block);
    if (entries == null) {
      entries = rollup.readBlock(block.number);
      blocks.put(block, entries);
    }
    int found =
        Collections.binarySearch(entries, absent, Comparator.comparing(DirectoryEntry::series));
    return found < 0 ? absent : entries.get(found);
  }

  /** Writes a rollup, and deletes those that it replaces. Nothing is synced. */
  public void add(Path region, RollupWriter.Content content, Collection<Rollup> replaced)
      throws IOException {
    List<Rollup> all = new ArrayList<>(of(region).all());
    Path directory = region.resolve(DIRECTORY);
    if (!Files.isDirectory(directory)) {
      // This fails if the region has been deleted, whose directory must not return.
      Files.createDirectory(directory);
    }
    long id = ThreadLocalRandom.current().nextLong();
    Path unfinished = directory.resolve(UNFINISHED);
    try {
      try (var out = new BufferedOutputStream(Files.newOutputStream(unfinished))) {
        RollupWriter.write(content, id, out);
      }
      all.add(
          new Rollup(Files.move(unfinished, directory.resolve("%016x%s".formatted(id, SUFFIX)))));
    } finally {
      Files.deleteIfExists(unfinished);
    }
    all.removeAll(replaced);
    keepOnly(region, all);
  }

  /** Deletes all other rollups of a region, including unreadable and unfinished ones. */
  public void keepOnly(Path region, List<Rollup> kept) throws IOException {
    if (!kept.equals(of(region).all())) {
      byRegion.put(region, new RollupSet(kept));
    }
    Set<Path> paths = kept.stream().map(Rollup::path).collect(Collectors.toSet());
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(
            region.resolve(DIRECTORY), "{*" + SUFFIX + "," + UNFINISHED + "}")) {
      for (Path file : files) {
        if (!paths.contains(file)) {
          Files.deleteIfExists(file);
        }
      }
    } catch (NoSuchFileException none) {
      LOG.trace("{} has no rollups", region);
    }
  }

  /** Releases the memory for a region that has been closed. */
  public void forget(Path region) {
    byRegion.remove(region);
  }

  public long lengthBytes() {
    return byRegion.values().stream()
        .flatMap(set -> set.all().stream())
        .mapToLong(Rollup::lengthBytes)
        .sum();
  }
}
