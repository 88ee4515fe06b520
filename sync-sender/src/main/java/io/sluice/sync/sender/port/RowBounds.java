package io.sluice.sync.sender.port;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where a changeset of rows ends.
 *
 * @param positions those that the receiving regions had at the handshake. A changeset must not
 *     reach across one of them, or that region would apply some rows twice.
 * @param points a changeset ends at the first log index at which it has this many
 * @param fileEnd the rows up to this index go as a file, whose transfer continues after a lost
 *     connection. Later rows are left out, so that each attempt has the same content. 0 for none.
 * @param slicePoints the size of a gap's next slice
 */
public record RowBounds(List<Long> positions, int points, long fileEnd, int slicePoints) {
  /** Creates bounds with slices of half a changeset. */
  public RowBounds(List<Long> positions, int points, long fileEnd) {
    this(positions, points, fileEnd, Math.max(1, points / 2));
  }

  public RowBounds {
    positions = List.copyOf(positions);
  }

  /** Returns the highest index at which a changeset that starts at {@code index} may end. */
  public long endAfter(long index) {
    return Stream.concat(positions.stream(), Stream.of(fileEnd))
        .filter(position -> position > index)
        .min(Long::compare)
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the highest position, or 0. */
  public long last() {
    return positions.stream().max(Long::compare).orElse(0L);
  }
}
