package io.sluice.storage.region.compact;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How one replica executes a Compact entry: its files in the ranges are merged into one for each
 * route. Each merged file takes the end of the newest of its route, so that every file keeps an end
 * of its own; of two points at one time only the newer one is in either of them, and their order
 * does not matter.
 *
 * @param index log index of the order
 * @param inputs by ascending end
 * @param outputs what there is afterwards, one per route; points may be left for fewer
 * @param expiry removes expired points from the input
 */
public record FileMerge(
    long index,
    LogEntry.Compact order,
    List<SealedFile> inputs,
    List<Output> outputs,
    Optional<LogEntry.ExpiryOfPoints> expiry) {
  /** Files of one route that are merged at a time, since all of them are open. */
  private static final int ROUTE_INPUTS_MAX = 64;

  /** Files of all routes that are merged at a time. They are all open if they share devices. */
  private static final int INPUTS_MAX = 2_048;

  /**
   * Raises that limit for many routes, since a merge is only worthwhile with three files of each.
   */
  private static final int INPUTS_PER_ROUTE = 4;

  /**
   * One file to be made.
   *
   * @param start below every input of this route's range
   * @param end of its range
   * @param route as {@link SealedFile#route}
   */
  public record Output(long start, long end, Route route) {}

  /**
   * The next merge for an order. A replica that missed orders under an earlier version may have
   * many files in the ranges, and needs several merges.
   *
   * @param durable reaches the order's last range, so that no file of it is still to come
   * @return null when the order is done
   */
  public static FileMerge of(long index, LogEntry.Compact order, RegionImage durable) {
    List<SealedFile> inputs = new ArrayList<>();
    Map<Route, Integer> counts = new HashMap<>();
    for (SealedFile file : durable.files()) {
      if (order.covers(file.end())) {
        if (counts.merge(file.route(), 1, Integer::sum) > ROUTE_INPUTS_MAX
            || inputs.size() >= inputsMax(counts.size())) {
          break;
        }
        inputs.add(file);
      }
    }
    Map<Route, Output> byRoute = new LinkedHashMap<>();
    for (SealedFile input : inputs) {
      Route route = input.route();
      Output before = byRoute.get(route);
      long start = before == null ? input.start() : Math.min(before.start(), input.start());
      byRoute.put(route, new Output(start, input.end(), route));
    }
    List<Output> outputs = List.copyOf(byRoute.values());
    return inputs.size() == outputs.size()
        ? null
        : new FileMerge(index, order, inputs, outputs, Optional.empty());
  }

  /** Returns how many files of so many routes are merged at a time. */
  static int inputsMax(int routes) {
    return Math.max(INPUTS_MAX, INPUTS_PER_ROUTE * routes);
  }

  /** Returns the rewrite of one file for an order that is an {@link LogEntry.ExpiryOfPoints}. */
  public static FileMerge withoutExpired(FileOrders.Order order, SealedFile file) {
    return new FileMerge(
        order.index(),
        new LogEntry.Compact(file.end() - 1, file.end(), false),
        List.of(file),
        List.of(new Output(file.start(), file.end(), file.route())),
        Optional.of((LogEntry.ExpiryOfPoints) order.what()));
  }

  /** Returns the rewrite of one file for an order that is a {@link LogEntry.RemoveDeleted}. */
  public static FileMerge withoutDeleted(long index, SealedFile file) {
    return new FileMerge(
        index,
        new LogEntry.Compact(file.end() - 1, file.end(), true),
        List.of(file),
        List.of(new Output(file.start(), file.end(), file.route())),
        Optional.empty());
  }

  /** Returns the free disk space without which it must wait. */
  public long neededBytes() {
    return neededFor(
        expiry.orElse(null) instanceof LogEntry.FreePoints free
            ? free.keptBytes()
            : inputs.stream().mapToLong(SealedFile::lengthBytes).sum());
  }

  /** Leaves as much again for new rows, which are more important. */
  static long neededFor(long writtenBytes) {
    return 2 * writtenBytes;
  }

  /** Number of the output that gets an input's points. */
  public int outputOf(SealedFile input) {
    for (int i = 0; i < outputs.size(); i++) {
      if (outputs.get(i).route().equals(input.route())) {
        return i;
      }
    }
    throw new IllegalArgumentException(input + " is not merged here");
  }

  /**
   * Returns the deleted and expired times of a series in one input. A deletion between the ranges
   * is always applied, because it could not hide anything in the merged file.
   */
  public List<TimeRange> hidden(RegionImage image, SealedFile input, SeriesKey series) {
    if (expiry.isPresent()) {
      return expiry.get().series().test(series) ? List.of(expiry.get().times()) : List.of();
    }
    List<Hidden> deletions = image.hidden().get(series);
    if (deletions == null) {
      return List.of();
    }
    long upTo = order.deletionsUpTo(index);
    return deletions.stream()
        .filter(one -> one.hides(input.end(), input.route()) && one.atIndex() <= upTo)
        .map(Hidden::range)
        .toList();
  }
}
