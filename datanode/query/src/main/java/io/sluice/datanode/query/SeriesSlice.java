package io.sluice.datanode.query;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.sql.statement.Slice;
import java.util.List;

/** SLIMIT and SOFFSET. */
final class SeriesSlice {
  private SeriesSlice() {}

  static <T> List<T> of(List<T> columns, Slice slice) throws StatusException {
    if (slice.offset() > 0 && slice.offset() >= columns.size()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "The value of SOFFSET (%d) is equal to or exceeds the number of sequences (%d) that can actually be returned."
              .formatted(slice.offset(), columns.size()));
    }
    return columns.stream()
        .skip(slice.offset())
        .limit(slice.limit() == 0 ? columns.size() : slice.limit())
        .toList();
  }
}
