package io.sluice.datanode.verify;

import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.RowDigest;
import io.sluice.common.time.TimeRange;
import java.util.ArrayList;
import java.util.List;

/** Merges neighbouring rows that differ into runs; an equal row ends a run. Not thread-safe. */
final class DifferenceRuns {
  private final int runsMax;
  private final List<RowDifference> done = new ArrayList<>();

  private DigestPart part;
  private long first;
  private long last;
  private long missing;
  private long changed;
  private long extra;

  /** End of the last compared span: a run may continue in the span that starts there. */
  private long lookedUntil;

  DifferenceRuns(int runsMax) {
    this.runsMax = runsMax;
  }

  boolean full() {
    return done.size() >= runsMax;
  }

  /** Starts a span; the following calls are about its rows. */
  void begin(DigestPart of, TimeRange span) {
    if (!of.equals(part) || lookedUntil == Long.MAX_VALUE || lookedUntil + 1 != span.first()) {
      endRun();
    }
    part = of;
    lookedUntil = span.last();
  }

  /**
   * Adds the next row in time order.
   *
   * @param here null if the row is missing here
   * @param there null if the row is missing at the receiver
   */
  void row(RowDigest here, RowDigest there) {
    if (here != null && here.equals(there)) {
      endRun();
      return;
    }
    long time = here == null ? there.time() : here.time();
    first = open() ? first : time;
    last = time;
    missing += there == null ? 1 : 0;
    extra += here == null ? 1 : 0;
    changed += here != null && there != null ? 1 : 0;
  }

  /** Adds rows that are all missing at the receiver. */
  void missing(TimeRange rows, long count) {
    first = open() ? first : rows.first();
    last = rows.last();
    missing += count;
  }

  private boolean open() {
    return missing + changed + extra > 0;
  }

  void endRun() {
    if (open()) {
      done.add(new RowDifference(part, new TimeRange(first, last), missing, changed, extra, true));
      missing = 0;
      changed = 0;
      extra = 0;
    }
  }

  /** Adds a difference found by comparing hashes only. */
  void add(RowDifference difference) {
    endRun();
    part = null;
    done.add(difference);
  }

  List<RowDifference> all() {
    endRun();
    return List.copyOf(done);
  }
}
