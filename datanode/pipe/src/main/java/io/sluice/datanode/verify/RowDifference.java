package io.sluice.datanode.verify;

import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A run of neighbouring rows that differ between the two clusters.
 *
 * @param span from the first to the last of these rows
 * @param missing number of rows the receiver lacks
 * @param changed number of rows with other values at the receiver
 * @param extra number of rows that only the receiver has
 * @param exact whether the rows were compared one by one; if not, the numbers are lower bounds
 */
public record RowDifference(
    DigestPart part, TimeRange span, long missing, long changed, long extra, boolean exact) {

  /** A difference found by comparing hashes of the whole span. */
  static RowDifference coarse(DigestPart part, TimeRange span, long rowsHere, RangeHash there) {
    long missing = there.counted() ? Math.max(0, rowsHere - there.rows()) : 0;
    long extra = there.counted() ? Math.max(0, there.rows() - rowsHere) : 1;
    return new RowDifference(part, span, missing, missing + extra == 0 ? 1 : 0, extra, false);
  }

  /** Whether resending rows would remove some of the difference. */
  public boolean repairable() {
    return missing > 0 || changed > 0 || !exact;
  }

  /**
   * Limits differences to some times of their devices. Their numbers of rows remain as upper
   * bounds.
   */
  static List<RowDifference> narrowed(
      List<RowDifference> found, BiFunction<String, TimeRange, TimeRange> narrow) {
    return found.stream()
        .map(
            one ->
                new RowDifference(
                    one.part,
                    narrow.apply(one.part.device(), one.span),
                    one.missing,
                    one.changed,
                    one.extra,
                    one.exact))
        .filter(one -> !one.span.empty())
        .toList();
  }
}
