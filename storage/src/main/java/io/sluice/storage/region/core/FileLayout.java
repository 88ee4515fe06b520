package io.sluice.storage.region.core;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.FileMerge;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of a replica together with the orders that it has yet to execute.
 *
 * <p>The result is always that of executing the orders in log order. An order waits for the earlier
 * ones in its range, except to remove whole files. A merge that lacks disk space therefore does not
 * delay the removals that free it.
 */
public final class FileLayout {
  private final RegionImage durable;
  private final RegionImage applied;

  /**
   * One change of the files.
   *
   * @param removed the files to remove without a replacement
   * @param rewrite the files to replace, if any
   * @param finishes whether the order is done after this step
   */
  public record Step(
      FileOrders.Order order,
      List<SealedFile> removed,
      Optional<FileMerge> rewrite,
      boolean finishes) {}

  /**
   * Creates the layout of a replica.
   *
   * @param durable has the files
   * @param applied has the orders
   */
  public FileLayout(RegionImage durable, RegionImage applied) {
    this.durable = durable;
    this.applied = applied;
  }

  /** Returns whether this replica has all files and deletions that the order refers to. */
  public boolean isDue(FileOrders.Order order) {
    return order.what().last() <= durable.index() && order.index() <= applied.index();
  }

  /**
   * Returns the next step, or nothing if all pending orders must wait.
   *
   * @param possible whether the replica can rewrite these files now
   */
  public Optional<Step> next(Predicate<FileMerge> possible) {
    Spans waiting = new Spans();
    Spans waitingMerges = new Spans();
    List<SealedFile> unfreed = new ArrayList<>();
    for (FileOrders.Order order : applied.orders().pending()) {
      if (!isDue(order)) {
        break;
      }
      boolean revives = mayRevive(order.what(), unfreed);
      List<SealedFile> removed = revives ? List.of() : removedAtOnce(order, waitingMerges);
      if (!removed.isEmpty()) {
        return Optional.of(new Step(order, removed, Optional.empty(), false));
      }
      if (!revives && !waiting.overlap(order.what())) {
        Step step = step(order);
        if (step.rewrite().map(possible::test).orElse(true)) {
          return Optional.of(step);
        }
      }
      waiting.add(order.what());
      if (order.what() instanceof LogEntry.ExpiryOfPoints expiry
          && (revives || expiry instanceof LogEntry.FreePoints)) {
        inputsOf(expiry)
            .forEach(file -> unfreed.add(file.withTimes(file.times().intersect(expiry.times()))));
      }
      if (order.what() instanceof LogEntry.Compact) {
        waitingMerges.add(order.what());
      }
    }
    return Optional.empty();
  }

  /** No TTL hides freed points, so a value that has replaced one of them must not go first. */
  private boolean mayRevive(LogEntry.FileOrder order, List<SealedFile> unfreed) {
    return order instanceof LogEntry.ExpiryOfPoints
        && unfreed.stream()
            .filter(older -> older.end() <= order.after())
            .anyMatch(
                older ->
                    inputsOf(order).stream()
                        .map(SealedFile::times)
                        .anyMatch(older.times()::overlaps));
  }

  private Step step(FileOrders.Order order) {
    if (order.what() instanceof LogEntry.Compact merge) {
      return mergeStep(order, merge);
    }
    if (order.what() instanceof LogEntry.RemoveDeleted remove) {
      Optional<FileMerge> rewrite =
          inputsOf(remove).stream()
              .findFirst()
              .map(file -> FileMerge.withoutDeleted(order.index(), file));
      return new Step(order, List.of(), rewrite, true);
    }
    return expiryStep(order);
  }

  private Step mergeStep(FileOrders.Order order, LogEntry.Compact merge) {
    Optional<FileMerge> rewrite = Optional.ofNullable(FileMerge.of(order.index(), merge, durable));
    boolean finishes =
        rewrite.map(one -> one.inputs().size() == inputsOf(merge).size()).orElse(true);
    return new Step(order, List.of(), rewrite, finishes);
  }

  private List<SealedFile> inputsOf(LogEntry.FileOrder order) {
    return durable.files().stream().filter(file -> order.covers(file.end())).toList();
  }

  /** Removes the inputs of an earlier merge only if the order removes all of them. */
  private List<SealedFile> removedAtOnce(FileOrders.Order order, Spans waitingMerges) {
    if (order.what() instanceof LogEntry.Compact) {
      return List.of();
    }
    Predicate<SealedFile> removes = removedBy(order.what());
    return units(waitingMerges).stream()
        .filter(unit -> unit.stream().allMatch(removes))
        .flatMap(List::stream)
        .toList();
  }

  private Step expiryStep(FileOrders.Order order) {
    Optional<FileMerge> rewrite =
        durable.files().stream()
            .filter(file -> changes(order.what(), file))
            .findFirst()
            .map(file -> FileMerge.withoutExpired(order, file));
    // The times of a file do not show whether single series have been removed from it.
    boolean finishes = rewrite.isEmpty() || !(order.what() instanceof LogEntry.ExpirePoints);
    return new Step(order, List.of(), rewrite, finishes);
  }

  private Predicate<SealedFile> removedBy(LogEntry.FileOrder order) {
    if (order instanceof LogEntry.DropUnsent unsent) {
      return unsent.drop()::removes;
    } else if (order instanceof LogEntry.ExpirePoints expire) {
      return file -> expire.covers(file.end()) && file.times().last() < expire.beforeMs();
    } else if (order instanceof LogEntry.Expire expire) {
      return Set.copyOf(ExpiryPlan.expired(durable.files(), expire.beforeMs(), expire.last()))
          ::contains;
    }
    return file -> false;
  }

  private static boolean changes(LogEntry.FileOrder order, SealedFile file) {
    return order instanceof LogEntry.ExpiryOfPoints expiry
        && order.covers(file.end())
        && file.times().first() < expiry.beforeMs();
  }

  /**
   * Returns the region as the leader must plan with it. The inputs of pending merges appear as one
   * file without a path, so that no new order separates what another replica has already merged.
   */
  public RegionImage planned() {
    Spans merges = new Spans();
    pendingMerges().forEach(merges::add);
    return durable.withFiles(units(merges).stream().map(FileLayout::asOneFile).toList());
  }

  private static SealedFile asOneFile(List<SealedFile> unit) {
    return unit.stream()
        .reduce(
            (older, newer) ->
                new SealedFile(
                    Math.min(older.start(), newer.start()),
                    newer.end(),
                    null,
                    older.lengthBytes() + newer.lengthBytes(),
                    0,
                    older.times().span(newer.times()),
                    newer.route()))
        .orElseThrow();
  }

  /**
   * Returns whether a pipe at this position must wait for a pending merge. A replica that has
   * executed the merge may have passed the position without sending the earlier inputs, because
   * their points are in a file that ends later.
   */
  public boolean mustMergeBeforeSending(long position) {
    return pendingMerges()
        .filter(merge -> merge.after() < position && position < merge.last())
        .anyMatch(merge -> !endsAnInputOfOneRoute(merge, position));
  }

  /** With one route, only a replica that has sent the inputs one by one stops at such an end. */
  private boolean endsAnInputOfOneRoute(LogEntry.Compact merge, long position) {
    List<SealedFile> inputs = inputsOf(merge);
    return merge.last() <= durable.index()
        && inputs.stream().map(SealedFile::route).distinct().count() == 1
        && inputs.stream().anyMatch(file -> file.end() == position);
  }

  private Stream<LogEntry.Compact> pendingMerges() {
    return applied.orders().pending().stream()
        .map(FileOrders.Order::what)
        .filter(LogEntry.Compact.class::isInstance)
        .map(LogEntry.Compact.class::cast);
  }

  /** Groups the files that these merges combine. Every other file is a unit of its own. */
  private List<List<SealedFile>> units(Spans merges) {
    List<List<SealedFile>> units = new ArrayList<>();
    long unitLast = RegionImage.NOTHING;
    for (SealedFile file : durable.files()) {
      if (file.end() > unitLast) {
        units.add(new ArrayList<>());
        unitLast = merges.lastAround(file.end());
      }
      units.get(units.size() - 1).add(file);
    }
    return units;
  }

  /** The log ranges of some orders. Ranges that overlap are joined. */
  private static final class Spans {
    private final NavigableMap<Long, Long> lastByAfter = new TreeMap<>();

    void add(LogEntry.FileOrder order) {
      long after = order.after();
      long last = order.last();
      for (var span = lastByAfter.lowerEntry(last);
          span != null && span.getValue() > after;
          span = lastByAfter.lowerEntry(last)) {
        lastByAfter.remove(span.getKey());
        after = Math.min(after, span.getKey());
        last = Math.max(last, span.getValue());
      }
      lastByAfter.put(after, last);
    }

    boolean overlap(LogEntry.FileOrder order) {
      var span = lastByAfter.lowerEntry(order.last());
      return span != null && span.getValue() > order.after();
    }

    /** Returns the end of the range that contains the index, or the index itself. */
    long lastAround(long index) {
      var span = lastByAfter.lowerEntry(index);
      return span == null ? index : Math.max(index, span.getValue());
    }
  }
}
