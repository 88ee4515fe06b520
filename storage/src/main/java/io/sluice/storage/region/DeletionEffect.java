package io.sluice.storage.region;

import io.sluice.common.time.TimeRange;
import java.util.Arrays;

/**
 * What a deletion means for results that were computed from its rows (ADR 82).
 *
 * @param rows contains the timestamps of all deleted rows
 * @param atMs when this cluster has executed the deletion, or {@link #UNKNOWN}
 */
public record DeletionEffect(Kind kind, TimeRange rows, long atMs) {
  public static final long UNKNOWN = Long.MAX_VALUE;

  /** The meaning follows from the statement, and stays when a pipe narrows its range. */
  public enum Kind {
    /** The statement has a lower time limit. The rows were wrong. */
    CORRECTION(1),
    /** It has only an upper limit. The rows were right, but are no longer needed. */
    CLEANUP(2),
    /** It has no limit, or deletes the series. The series starts over. */
    RESET(3);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    /** Returns the stored form. */
    public int code() {
      return code;
    }

    public static Kind ofCode(int code) {
      return Arrays.stream(values())
          .filter(kind -> kind.code == code)
          .findAny()
          .orElseThrow(() -> new IllegalArgumentException("unknown kind of deletion " + code));
    }

    /** Returns the meaning of a statement with this range. */
    public static Kind of(TimeRange range) {
      if (range.first() != Long.MIN_VALUE) {
        return CORRECTION;
      }
      return range.last() == Long.MAX_VALUE ? RESET : CLEANUP;
    }

    /** Returns the effect of a deletion of which only the range is known. */
    public DeletionEffect over(TimeRange range) {
      return new DeletionEffect(this, range, UNKNOWN);
    }
  }

  public DeletionEffect {
    rows = rows.empty() ? TimeRange.NONE : rows;
  }

  /** Returns the effect of a statement with this range. It does not need to be stored. */
  public static DeletionEffect implied(TimeRange range) {
    return Kind.of(range).over(range);
  }

  public boolean isDated() {
    return atMs != UNKNOWN;
  }

  public DeletionEffect at(long nowMs) {
    return new DeletionEffect(kind, rows, nowMs);
  }

  public DeletionEffect within(TimeRange range) {
    return new DeletionEffect(kind, rows.intersect(range), atMs);
  }

  /** Returns whether an older deletion within the range of this one can be merged into it. */
  public boolean canInclude(DeletionEffect older) {
    return !(isDated() || older.isDated()) || kind == older.kind || kind == Kind.RESET;
  }

  /** Returns the effect of both deletions. */
  public DeletionEffect including(DeletionEffect older) {
    return older.kind == Kind.CORRECTION
        ? this
        : new DeletionEffect(kind, rows.span(older.rows), atMs);
  }
}
