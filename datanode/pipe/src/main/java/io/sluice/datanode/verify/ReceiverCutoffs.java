package io.sluice.datanode.verify;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Limits the comparison of one region to the rows that have not expired at the receiver. Not
 * thread-safe.
 */
final class ReceiverCutoffs {

  private final Receiver receiver;
  private ToLongFunction<String> cutoffs = device -> Long.MIN_VALUE;
  private boolean known = true;

  /** The compared devices, and for each whether a cutoff has shortened its comparison. */
  private final Map<String, Boolean> shortened = new HashMap<>();

  ReceiverCutoffs(Receiver receiver) {
    this.receiver = receiver;
  }

  /** Asks the receiver for its current cutoffs. */
  void refresh() throws StatusException {
    Optional<ToLongFunction<String>> current = receiver.cutoffs();
    known = current.isPresent();
    cutoffs = current.orElse(device -> Long.MIN_VALUE);
  }

  /** Returns the part of a time range that has not expired at the receiver; it can be empty. */
  TimeRange unexpired(String device, TimeRange times) {
    long firstMs = cutoffs.applyAsLong(device);
    shortened.merge(device, firstMs > times.first(), Boolean::logicalOr);
    return times.intersect(new TimeRange(firstMs, Long.MAX_VALUE));
  }

  /**
   * Removes the expired times from differences that have yet to be confirmed. Their numbers of rows
   * remain as upper bounds.
   */
  List<RowDifference> unexpired(List<RowDifference> found) {
    return RowDifference.narrowed(found, this::unexpired);
  }

  /** Returns what has been left out so far. */
  ReceiverExpiry report() {
    long latestMs =
        shortened.keySet().stream()
            .filter(shortened::get)
            .mapToLong(cutoffs)
            .max()
            .orElse(Long.MIN_VALUE);
    boolean varies =
        shortened.keySet().stream().anyMatch(device -> cutoffs.applyAsLong(device) < latestMs);
    return new ReceiverExpiry(known, latestMs, varies);
  }
}
