package io.sluice.storage.digest;

import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import java.util.List;
import java.util.UUID;

/**
 * @param spans ascending, none overlapping; a single one unless {@code cut} is AS_ASKED
 * @param rowsPerCut of use with EVERY_ROWS, at least 1
 * @param withoutOrigin leaves out what that cluster's pipes brought; null: everything counts
 * @param withoutCorruptOf leaves out corrupt files with rows that this cluster's pipes brought;
 *     null: a query that needs such a file fails
 * @param scale the spans and the hashed timestamps are coarse, and the stored ones fine. Rows
 *     between two coarse timestamps are left out.
 */
public record DigestQuery(
    DigestPart part,
    List<TimeRange> spans,
    Cut cut,
    int rowsPerCut,
    UUID withoutOrigin,
    UUID withoutCorruptOf,
    TimeScale scale) {
  /** Which rows share one hash. The ids are part of the internal protocol. */
  public enum Cut {
    /** One hash for each span. */
    AS_ASKED(1),
    /**
     * One hash for every {@code rowsPerCut} rows. The spans of the answer are adjacent, so that
     * they cover the whole span.
     */
    EVERY_ROWS(2),
    /** One hash for each row, whose {@code low} is 0. */
    ROWS(3);

    private final int id;

    Cut(int id) {
      this.id = id;
    }

    public int id() {
      return id;
    }

    /**
     * @throws IllegalArgumentException for an unknown id
     */
    public static Cut ofId(int id) {
      for (Cut cut : values()) {
        if (cut.id == id) {
          return cut;
        }
      }
      throw new IllegalArgumentException("no such cut: " + id);
    }
  }

  public DigestQuery {
    spans = List.copyOf(spans);
    if (spans.isEmpty() || cut != Cut.AS_ASKED && spans.size() != 1) {
      throw new IllegalArgumentException(spans.size() + " spans, " + cut);
    }
    if (cut == Cut.EVERY_ROWS && rowsPerCut < 1) {
      throw new IllegalArgumentException("cuts of " + rowsPerCut + " rows");
    }
  }

  public static DigestQuery asAsked(DigestPart part, List<TimeRange> spans) {
    return new DigestQuery(part, spans, Cut.AS_ASKED, 0, null, null, TimeScale.NONE);
  }

  public static DigestQuery everyRows(DigestPart part, TimeRange span, int rows) {
    return new DigestQuery(part, List.of(span), Cut.EVERY_ROWS, rows, null, null, TimeScale.NONE);
  }

  public static DigestQuery rows(DigestPart part, TimeRange span) {
    return new DigestQuery(part, List.of(span), Cut.ROWS, 0, null, null, TimeScale.NONE);
  }

  /** The same query without rows that this cluster's pipes brought. */
  public DigestQuery without(UUID origin) {
    return new DigestQuery(part, spans, cut, rowsPerCut, origin, withoutCorruptOf, scale);
  }

  /** The same query without corrupt files of rows that this cluster's pipes brought. */
  public DigestQuery withoutCorruptOf(UUID origin) {
    return new DigestQuery(part, spans, cut, rowsPerCut, withoutOrigin, origin, scale);
  }

  /** Returns the same query for an asker whose timestamps need this conversion. */
  public DigestQuery scaled(TimeScale conversion) {
    return new DigestQuery(
        part, spans, cut, rowsPerCut, withoutOrigin, withoutCorruptOf, conversion);
  }
}
