package io.sluice.sync.receiver.port;

import io.sluice.common.sync.Holdings;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.ExpiryCutoffs;
import java.util.List;

/** What the receiving cluster holds, in hashes. Calls may block. Thread-safe. */
public interface TargetDigests {
  /**
   * One for each span, in order; at least one, and of the first ones only when that is work enough.
   */
  List<RangeHash> ranges(List<DigestSpans> parts) throws TargetUnavailableException;

  /** The span's first rows, {@link io.sluice.common.sync.digest.DigestLimits#PAGE_ROWS_MAX}. */
  RowPage rows(DigestPart part, TimeRange span) throws TargetUnavailableException;

  /**
   * Returns the current cutoffs of a database, and keeps them for later hashes. Otherwise the rows
   * that expire during a comparison would change the hashes at this end only.
   */
  ExpiryCutoffs fixCutoffs(String database);

  /**
   * Returns what a database still has of the points below a path.
   *
   * @param position see {@link Holdings}
   */
  Holdings holdings(String database, String path, long position) throws TargetUnavailableException;
}
