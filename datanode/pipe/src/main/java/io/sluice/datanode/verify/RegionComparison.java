package io.sluice.datanode.verify;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.digest.DigestLimits;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowDigest;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.digest.DigestAnswer;
import io.sluice.storage.digest.DigestQuery;
import io.sluice.storage.digest.SpanDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Compares parts of a region with the receiver: first hashes of large cuts, many per request; cuts
 * that differ are divided until single rows are compared. Both sides may change meanwhile, so the
 * differences found need confirmation. Not thread-safe.
 */
final class RegionComparison {
  /** Points per initial cut. */
  private static final int CUT_POINTS = 1 << 18;

  private static final int CUT_ROWS_MIN = 16;

  /** Number of parts a differing cut is divided into. */
  private static final int FINER = 16;

  /** Cuts of at most this many rows are compared row by row. */
  private static final int LEAF_ROWS = 128;

  /** Limit for the receiver's rows in a cut that is compared row by row. */
  private static final int ROWS_THERE_MAX = 10_000;

  private final Here here;
  private final Receiver there;
  private final long rowsAskedMax;
  private final DifferenceRuns found;

  /** Cuts hashed here but not yet requested from the receiver. */
  private final List<Cut> waiting = new ArrayList<>();

  private final Set<String> inherited = new HashSet<>();
  private int waitingChars;
  private long rows;

  /** Single rows requested from the receiver. */
  private long rowsAsked;

  private record Cut(DigestPart part, SpanDigest digest, boolean skipped) {}

  /**
   * @param runsMax approximate limit of differences; beyond it, cuts are no longer divided
   * @param rowsAskedMax approximate limit of single rows requested from the receiver, likewise
   */
  RegionComparison(Here here, Receiver there, int runsMax, long rowsAskedMax) {
    this.here = here;
    this.there = there;
    this.rowsAskedMax = rowsAskedMax;
    this.found = new DifferenceRuns(runsMax);
  }

  /** Adds a part, without the rows that precede both a time and the first local row. */
  void compareOwn(DigestPart part, TimeRange span, long inheritedBefore) throws StatusException {
    long first = span.first();
    if (inheritedBefore > first) {
      RowDigest own = new RowCursor(span, times -> here.rows(part, times)).row();
      first = own == null ? inheritedBefore : Math.min(inheritedBefore, own.time());
    }
    if (first > span.first()) {
      var skipped = new TimeRange(span.first(), Math.min(first - 1, span.last()));
      wait(new Cut(part, new SpanDigest(skipped, RangeHash.NONE), true));
    }
    if (first <= span.last()) {
      compare(part, new TimeRange(first, span.last()));
    }
  }

  /** Adds a part. Its cuts may be sent later, together with those of the next parts. */
  void compare(DigestPart part, TimeRange span) throws StatusException {
    int columns = Math.max(1, part.measurements().size());
    int rowsPerCut = Math.max(CUT_ROWS_MIN, CUT_POINTS / columns);
    TimeRange left = span;
    while (left != null) {
      DigestAnswer answer = here.digest(DigestQuery.everyRows(part, left, rowsPerCut));
      for (SpanDigest digest : answer.digests()) {
        rows += digest.hash().rows();
        wait(new Cut(part, digest, false));
      }
      left = answer.rest(left);
    }
  }

  private void wait(Cut cut) throws StatusException {
    int chars = cut.part().chars();
    if (waiting.size() == DigestLimits.SPANS_MAX
        || !waiting.isEmpty() && waitingChars + chars > DigestLimits.CHARS_MAX) {
      finish();
    }
    boolean samePart = !waiting.isEmpty() && waiting.get(waiting.size() - 1).part() == cut.part();
    waitingChars += samePart ? 0 : chars;
    waiting.add(cut);
  }

  /** Compares the cuts that have not been sent yet. */
  void finish() throws StatusException {
    List<Cut> asked = List.copyOf(waiting);
    waiting.clear();
    waitingChars = 0;
    List<RangeHash> hashes = ask(asked);
    for (int i = 0; i < asked.size(); i++) {
      Cut cut = asked.get(i);
      if (cut.skipped()) {
        if (hashes.get(i).rows() != 0) {
          inherited.add(cut.part().device());
        }
      } else if (!cut.digest().hash().equals(hashes.get(i))) {
        narrow(cut, hashes.get(i));
      }
    }
  }

  private List<RangeHash> ask(List<Cut> cuts) throws StatusException {
    List<RangeHash> hashes = new ArrayList<>();
    while (hashes.size() < cuts.size()) {
      List<RangeHash> more = there.ranges(byPart(cuts.subList(hashes.size(), cuts.size())));
      if (more.isEmpty() || hashes.size() + more.size() > cuts.size()) {
        throw new IllegalStateException(more.size() + " hashes of " + cuts.size());
      }
      hashes.addAll(more);
    }
    return hashes;
  }

  private static List<DigestSpans> byPart(List<Cut> cuts) {
    List<DigestSpans> parts = new ArrayList<>();
    int from = 0;
    for (int i = 1; i <= cuts.size(); i++) {
      if (i == cuts.size() || cuts.get(i).part() != cuts.get(from).part()) {
        List<TimeRange> spans =
            cuts.subList(from, i).stream().map(cut -> cut.digest().span()).toList();
        parts.add(new DigestSpans(cuts.get(from).part(), spans));
        from = i;
      }
    }
    return parts;
  }

  private void narrow(Cut cut, RangeHash theirs) throws StatusException {
    TimeRange span = cut.digest().span();
    long rowsHere = cut.digest().hash().rows();
    boolean tooManyThere = !theirs.counted() || theirs.rows() > ROWS_THERE_MAX;
    if (theirs.rows() == 0) {
      missing(cut.part(), span, rowsHere);
    } else if (found.full() || rowsAsked >= rowsAskedMax || rowsHere <= LEAF_ROWS && tooManyThere) {
      found.add(RowDifference.coarse(cut.part(), span, rowsHere, theirs));
    } else if (rowsHere <= LEAF_ROWS) {
      compareRows(cut.part(), span);
    } else {
      compareFiner(cut);
    }
  }

  /** Records rows that are all missing at the receiver. */
  private void missing(DigestPart part, TimeRange span, long count) throws StatusException {
    List<RowDigest> first = here.rows(part, span).rows();
    if (first.isEmpty()) {
      return;
    }
    long last = first.get(first.size() - 1).time();
    if (count > first.size()) {
      // In cuts of count - 1 rows, the second cut holds just the last row.
      int butOne = Math.toIntExact(count - 1);
      List<SpanDigest> ends = here.digest(DigestQuery.everyRows(part, span, butOne)).digests();
      List<RowDigest> tail = here.rows(part, ends.get(ends.size() - 1).span()).rows();
      last = tail.isEmpty() ? last : tail.get(tail.size() - 1).time();
    }
    found.begin(part, span);
    found.missing(new TimeRange(first.get(0).time(), last), count);
  }

  private void compareFiner(Cut cut) throws StatusException {
    int rowsPerCut = Math.toIntExact((cut.digest().hash().rows() + FINER - 1) / FINER);
    TimeRange left = cut.digest().span();
    while (left != null) {
      DigestAnswer answer = here.digest(DigestQuery.everyRows(cut.part(), left, rowsPerCut));
      left = answer.rest(left);
      List<Cut> finer =
          answer.digests().stream().map(digest -> new Cut(cut.part(), digest, false)).toList();
      List<RangeHash> hashes = ask(finer);
      for (int i = 0; i < finer.size(); i++) {
        if (!finer.get(i).digest().hash().equals(hashes.get(i))) {
          narrow(finer.get(i), hashes.get(i));
        }
      }
    }
  }

  private void compareRows(DigestPart part, TimeRange span) throws StatusException {
    RowCursor ours = new RowCursor(span, times -> here.rows(part, times));
    RowCursor theirs = new RowCursor(span, times -> counted(there.rows(part, times)));
    found.begin(part, span);
    RowDigest our = ours.row();
    RowDigest their = theirs.row();
    while (our != null || their != null) {
      boolean takesOurs = our != null && (their == null || our.time() <= their.time());
      boolean takesTheirs = their != null && (our == null || their.time() <= our.time());
      found.row(takesOurs ? our : null, takesTheirs ? their : null);
      if (takesOurs) {
        ours.advance();
        our = ours.row();
      }
      if (takesTheirs) {
        theirs.advance();
        their = theirs.row();
      }
    }
  }

  private RowPage counted(RowPage page) {
    rowsAsked += page.rows().size();
    return page;
  }

  /** The differences found so far. */
  List<RowDifference> found() {
    return found.all();
  }

  /** Number of local rows compared so far. */
  long rows() {
    return rows;
  }

  /** Returns the devices of which the receiver has rows that {@link #compareOwn} has skipped. */
  Set<String> inherited() {
    return inherited;
  }
}
