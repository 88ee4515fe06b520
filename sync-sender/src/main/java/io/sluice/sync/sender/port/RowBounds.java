package io.sluice.sync.sender.port;

import java.util.List;

/**
 * The positions that the receiving regions had at the handshake. A changeset of rows must not reach
 * across one of them, or that region would apply some rows twice.
 */
public record RowBounds(List<Long> positions) {
  public RowBounds {
    positions = List.copyOf(positions);
  }

  /** Returns the highest index at which a changeset that starts at {@code index} may end. */
  public long endAfter(long index) {
    return positions.stream()
        .filter(position -> position > index)
        .min(Long::compare)
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the highest position, or 0. */
  public long last() {
    return positions.stream().max(Long::compare).orElse(0L);
  }
}
