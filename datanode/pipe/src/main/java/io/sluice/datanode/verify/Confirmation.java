package io.sluice.datanode.verify;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowDigest;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.digest.DigestAnswer;
import io.sluice.storage.digest.DigestQuery;
import io.sluice.storage.digest.SpanDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Confirms differences, since writes go on during a comparison: reads the rows here, waits until
 * the pipe has shipped them, reads them at the receiver, then here again. Only a row that did not
 * change between the two local reads can be a confirmed difference. Rows that did change are {@link
 * #unsettled} and need another confirmation. Not thread-safe.
 */
final class Confirmation {
  /** Longest difference that is confirmed row by row; of longer ones, hashes are compared. */
  private static final long ROWS_MAX = 10_000;

  private static final int CUT_ROWS = 4_096;
  private static final int CUT_POINTS = 1 << 18;

  private final Here here;
  private final Receiver there;
  private final List<Look> looks = new ArrayList<>();
  private final DifferenceRuns unsettled = new DifferenceRuns(Integer.MAX_VALUE);

  /** Either {@code rows} or {@code cuts} is null. */
  private record Look(RowDifference difference, Map<Long, Long> rows, List<SpanDigest> cuts) {
    DigestPart part() {
      return difference.part();
    }

    TimeRange span() {
      return difference.span();
    }
  }

  private Confirmation(Here here, Receiver there) {
    this.here = here;
    this.there = there;
  }

  /** The first look. */
  static Confirmation of(List<RowDifference> found, Here here, Receiver there)
      throws StatusException {
    Confirmation confirmation = new Confirmation(here, there);
    for (RowDifference one : found) {
      long rows = one.missing() + one.changed() + one.extra();
      boolean single = one.exact() && rows <= ROWS_MAX;
      Map<Long, Long> before =
          single ? rows(one.span(), times -> here.rows(one.part(), times)) : null;
      confirmation.looks.add(
          new Look(one, before, single ? null : confirmation.cuts(one.part(), one.span())));
    }
    return confirmation;
  }

  private static Map<Long, Long> rows(TimeRange span, RowCursor.Pages pages)
      throws StatusException {
    Map<Long, Long> rows = new HashMap<>();
    RowCursor cursor = new RowCursor(span, pages);
    for (RowDigest row = cursor.row(); row != null; row = cursor.row()) {
      rows.put(row.time(), row.hash());
      cursor.advance();
    }
    return rows;
  }

  private List<SpanDigest> cuts(DigestPart part, TimeRange span) throws StatusException {
    List<SpanDigest> cuts = new ArrayList<>();
    int rows = Math.max(1, Math.min(CUT_ROWS, CUT_POINTS / part.measurements().size()));
    TimeRange left = span;
    while (left != null) {
      DigestAnswer answer = here.digest(DigestQuery.everyRows(part, left, rows));
      cuts.addAll(answer.digests());
      left = answer.rest(left);
    }
    return cuts;
  }

  /**
   * Does the remaining reads. Call it once the pipe has shipped what the first read found.
   *
   * @param firstShownTime a device's current TTL cutoff here; rows that expire meanwhile do not
   *     count
   */
  List<RowDifference> confirmed(ToLongFunction<String> firstShownTime) throws StatusException {
    DifferenceRuns runs = new DifferenceRuns(Integer.MAX_VALUE);
    for (Look look : looks) {
      if (look.rows() == null) {
        cuts(look, runs);
      } else {
        rows(look, runs, firstShownTime);
      }
    }
    return runs.all();
  }

  /** The rows that still differ but changed here between the reads. Call it after confirming. */
  List<RowDifference> unsettled() {
    return unsettled.all();
  }

  private void rows(Look look, DifferenceRuns runs, ToLongFunction<String> firstShownTime)
      throws StatusException {
    DigestPart part = look.part();
    Map<Long, Long> theirs = rows(look.span(), times -> there.rows(part, times));
    Map<Long, Long> ours = rows(look.span(), times -> here.rows(part, times));
    TreeSet<Long> times = new TreeSet<>(ours.keySet());
    times.addAll(theirs.keySet());
    runs.begin(part, look.span());
    unsettled.begin(part, look.span());
    for (long time : times.tailSet(firstShownTime.applyAsLong(part.device()))) {
      Long before = look.rows().get(time);
      RowDigest our = row(time, ours.get(time));
      RowDigest their = row(time, theirs.get(time));
      if (Objects.equals(ours.get(time), before)) {
        runs.row(our, their);
        unsettled.endRun();
      } else {
        runs.endRun();
        // A row that is new here and absent there was written after the comparison began.
        if (before != null || their != null) {
          unsettled.row(our, their);
        }
      }
    }
  }

  private static RowDigest row(long time, Long hash) {
    return hash == null ? null : new RowDigest(time, hash);
  }

  private void cuts(Look look, DifferenceRuns runs) throws StatusException {
    for (SpanDigest cut : look.cuts()) {
      List<TimeRange> span = List.of(cut.span());
      RangeHash theirs = there.ranges(List.of(new DigestSpans(look.part(), span))).get(0);
      RangeHash ours = here.digest(DigestQuery.asAsked(look.part(), span)).digests().get(0).hash();
      if (theirs.counted() && theirs.equals(ours)) {
        continue;
      }
      if (!ours.equals(cut.hash())) {
        // Small enough cuts are compared row by row next time, where new rows do not interfere.
        boolean counted = ours.counted() && theirs.counted();
        long rows = Math.max(ours.rows(), theirs.rows());
        unsettled.add(new RowDifference(look.part(), cut.span(), 0, Math.max(1, rows), 0, counted));
      } else if (theirs.rows() == 0) {
        runs.begin(look.part(), cut.span());
        runs.missing(cut.span(), ours.rows());
      } else {
        runs.add(RowDifference.coarse(look.part(), cut.span(), ours.rows(), theirs));
      }
    }
  }
}
