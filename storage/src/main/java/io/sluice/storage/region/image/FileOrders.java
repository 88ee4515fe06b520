package io.sluice.storage.region.image;

import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * The merges and removals that a replica has applied from its log but has not executed yet. Every
 * replica executes every order, so all of them arrive at the same files (ADR 16).
 *
 * @param lastIndex the log index of the newest order, executed or not; 0 if there was none
 * @param pending in log order
 */
public record FileOrders(long lastIndex, List<Order> pending) {
  public static final FileOrders NONE = new FileOrders(0, List.of());

  /** An order and the log index of its entry. */
  public record Order(long index, LogEntry.FileOrder what) {}

  public FileOrders {
    pending = List.copyOf(pending);
  }

  /** Adds an order, unless the log replays one that is already known. */
  public FileOrders with(long index, LogEntry.FileOrder what) {
    if (index <= lastIndex) {
      return this;
    }
    List<Order> more = new ArrayList<>(pending);
    more.add(new Order(index, what));
    return new FileOrders(index, more);
  }

  /** Removes an order that has been executed. */
  public FileOrders without(Order done) {
    return new FileOrders(lastIndex, pending.stream().filter(one -> !one.equals(done)).toList());
  }

  /**
   * Returns for each pending order that applies deletions the index of the last one that it
   * applies.
   */
  List<Long> deletionBounds() {
    List<Long> bounds = new ArrayList<>();
    for (Order order : pending) {
      if (order.what() instanceof LogEntry.Compact merge) {
        bounds.add(merge.deletionsUpTo(order.index()));
      } else if (order.what() instanceof LogEntry.RemoveDeleted) {
        bounds.add(order.index());
      }
    }
    return bounds;
  }
}
