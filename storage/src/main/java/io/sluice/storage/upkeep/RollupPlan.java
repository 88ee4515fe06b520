package io.sluice.storage.upkeep;

import io.sluice.common.sync.Route;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.Rollup;
import io.sluice.storage.rollup.RollupSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides the next change to the rollups of a region. It performs no I/O. */
final class RollupPlan {
  /**
   * The limit for the rollups of a region, as a share of its TsFiles. Block checksums take the rest
   * of 3%.
   */
  private static final double SHARE_MAX = 0.029;

  /** Smaller and fewer files are quick to read without a rollup. */
  private static final long BATCH_BYTES_MIN = 1 << 20;

  private static final int BATCH_FILES_MIN = 16;

  /** A batch ends with the file that reaches this size, unless its rollup is full before. */
  private static final long BATCH_BYTES_ENOUGH = 1 << 30;

  /** Rollups are merged once to reach each of these numbers of inputs. */
  private static final List<Integer> TIERS = List.of(8, 48);

  /**
   * The rollups of the newest files of a route are not merged, because compaction is likely to
   * replace these files.
   */
  private static final int YOUNG_FILES = 32;

  /** A query reads all segments that a rollup has of a series. */
  private static final long SERIES_BYTES_MAX = 256 << 10;

  /** The inputs that still exist, the newest first. */
  private final Map<Rollup, List<SealedFile>> inputs = new LinkedHashMap<>();

  /**
   * The files without a rollup, the newest first. Files of different routes usually have different
   * series.
   */
  private final Map<Route, List<SealedFile>> waiting = new LinkedHashMap<>();

  private final Set<Rollup> young = new HashSet<>();
  private final RollupSet rollups;
  private final long allowedBytes;

  /** Replaces rollups with one that has the given inputs. */
  record Merge(List<Rollup> rollups, List<SealedFile> inputs) {}

  RollupPlan(List<SealedFile> files, RollupSet rollups, Predicate<SealedFile> excluded) {
    this.rollups = rollups;
    this.allowedBytes = (long) (SHARE_MAX * (double) bytesOf(files));
    Map<Route, Integer> ages = new HashMap<>();
    for (int i = files.size() - 1; i >= 0; i--) {
      SealedFile file = files.get(i);
      RollupSet.Place place = rollups.placeOf(file);
      boolean isYoung = ages.merge(file.route(), 1, Integer::sum) <= YOUNG_FILES;
      if (place != null) {
        if (isYoung) {
          young.add(place.rollup());
        }
        inputs.computeIfAbsent(place.rollup(), first -> new ArrayList<>()).add(file);
      } else if (file.path() != null && !excluded.test(file)) {
        waiting.computeIfAbsent(file.route(), first -> new ArrayList<>()).add(file);
      }
    }
    waiting
        .values()
        .removeIf(some -> some.size() < BATCH_FILES_MIN && bytesOf(some) < BATCH_BYTES_MIN);
  }

  static long bytesOf(List<SealedFile> files) {
    return files.stream().mapToLong(SealedFile::lengthBytes).sum();
  }

  /** Returns the rollups that are not to be deleted. */
  List<Rollup> kept() {
    Optional<Rollup> tooLarge =
        excessive().filter(one -> one.isOutdated() || inputs.get(one).size() == one.inputCount());
    // Outdated rollups are rebuilt one at a time, so that queries can use the others.
    Optional<Rollup> dropped =
        tooLarge.or(() -> waiting.isEmpty() ? outdated().findFirst() : Optional.empty());
    return rollups.all().stream()
        .filter(one -> inputs.containsKey(one) && !dropped.equals(Optional.of(one)))
        .toList();
  }

  private Stream<Rollup> outdated() {
    return inputs.keySet().stream().filter(Rollup::isOutdated);
  }

  /** If the region is over its limit, returns the rollup that exceeds its share the most. */
  private Optional<Rollup> excessive() {
    return inputs.keySet().stream().mapToLong(Rollup::lengthBytes).sum() <= allowedBytes
        ? Optional.empty()
        : inputs.keySet().stream()
            .max(
                Comparator.comparingDouble(
                    one ->
                        (double) one.lengthBytes()
                            - SHARE_MAX * (double) bytesOf(inputs.get(one))));
  }

  /** Returns small rollups to combine, or a single one to rewrite without its removed inputs. */
  Optional<Merge> merge() {
    return excessive()
        .or(
            () ->
                inputs.keySet().stream()
                    .filter(
                        one -> !one.isOutdated() && 2 * inputs.get(one).size() < one.inputCount())
                    .findFirst())
        .map(one -> new Merge(List.of(one), inputs.get(one)))
        .or(
            () ->
                IntStream.range(0, TIERS.size())
                    .mapToObj(this::mergeInto)
                    .flatMap(Optional::stream)
                    .findFirst());
  }

  private Optional<Merge> mergeInto(int tier) {
    Map<Route, Merge> runs = new HashMap<>();
    List<Rollup> oldestFirst = new ArrayList<>(inputs.keySet());
    oldestFirst.removeAll(young);
    oldestFirst.removeIf(Rollup::isOutdated);
    Collections.reverse(oldestFirst);
    for (Rollup rollup : oldestFirst) {
      List<SealedFile> own = inputs.get(rollup);
      if (own.size() >= TIERS.get(tier) || (tier > 0 && own.size() < TIERS.get(tier - 1))) {
        continue;
      }
      Merge run =
          runs.compute(
              own.get(0).route(),
              (route, before) ->
                  before != null && hasRoom(before, rollup)
                      ? before
                      : new Merge(new ArrayList<>(), new ArrayList<>()));
      run.rollups().add(rollup);
      run.inputs().addAll(own);
      if (run.inputs().size() >= TIERS.get(tier)) {
        return Optional.of(run);
      }
    }
    return Optional.empty();
  }

  private boolean hasRoom(Merge run, Rollup more) {
    return run.inputs().size() + inputs.get(more).size() <= Rollup.INPUTS_MAX
        && run.rollups().stream().mapToLong(Rollup::largestSeriesBytes).sum()
                + more.largestSeriesBytes()
            <= SERIES_BYTES_MAX;
  }

  /** Returns the files for a new rollup, or none. */
  List<SealedFile> batch() {
    List<SealedFile> batch = new ArrayList<>();
    for (SealedFile file : waiting.values().stream().findFirst().orElse(List.of())) {
      if (batch.size() == Rollup.INPUTS_MAX || bytesOf(batch) >= BATCH_BYTES_ENOUGH) {
        break;
      }
      batch.add(file);
    }
    return batch;
  }

  /** Returns the size of the files that are still to get a rollup. */
  long waitingBytes() {
    return Stream.concat(waiting.values().stream(), outdated().map(inputs::get))
        .mapToLong(RollupPlan::bytesOf)
        .sum();
  }
}
