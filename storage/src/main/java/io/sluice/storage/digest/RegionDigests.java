package io.sluice.storage.digest;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.digest.DigestLimits;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.RegionView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Answers one query from one view of a region. Not thread-safe. */
public final class RegionDigests {
  private final RegionView view;
  private final RegionReader reader;
  private final DigestQuery query;

  /** The series of the part that exist, in its order. */
  private final List<SeriesKey> keys = new ArrayList<>();

  private final List<TSDataType> types = new ArrayList<>();
  private final HashInput hash = new HashInput();
  private final RowBytes rowBytes;
  private final List<SpanDigest> digests = new ArrayList<>();

  /** Points read for this answer so far. */
  private long points;

  private RegionDigests(RegionView view, RegionReader reader, DigestQuery query) {
    this.view =
        query.withoutOrigin() == null
            ? ViewPart.ofRanges(view, 0, ViewPart.EVERYTHING)
            : ViewPart.without(view, query.withoutOrigin());
    this.reader = reader;
    this.query = query;
    DigestPart part = query.part();
    List<TSDataType> hashedTypes = new ArrayList<>();
    for (int i = 0; i < part.measurements().size(); i++) {
      SeriesKey key = new SeriesKey(part.device(), part.measurements().get(i));
      Optional<TSDataType> type = view.series(key).map(info -> info.spec().type());
      if (type.isPresent()) {
        keys.add(key);
        types.add(type.get());
        hashedTypes.add(part.types().isEmpty() ? type.get() : part.types().get(i));
      }
    }
    this.rowBytes =
        new RowBytes(
            keys.stream().map(SeriesKey::measurement).toList(),
            types,
            hashedTypes,
            query.scale(),
            hash);
  }

  /**
   * @param view stays the caller's to close
   * @throws StatusException when the rows cannot be read
   */
  public static DigestAnswer of(RegionView view, RegionReader reader, DigestQuery query)
      throws StatusException {
    RegionDigests digests = new RegionDigests(view, reader, query);
    return switch (query.cut()) {
      case AS_ASKED -> digests.asAsked();
      case EVERY_ROWS -> digests.everyRows(query.spans().get(0), query.rowsPerCut());
      case ROWS -> digests.rows(query.spans().get(0));
    };
  }

  private RowBlocks scan(TimeRange span) throws StatusException {
    return reader.scan(view, new ScanRequest(keys, types, query.scale().toFine(span), false, 0));
  }

  /** Returns the first row from this one on whose timestamp the asker can have. */
  private int from(TsBlock block, int first) {
    int row = first;
    while (row < block.getPositionCount() && !query.scale().isCoarse(block.getTimeByIndex(row))) {
      row++;
    }
    return row;
  }

  private boolean nothingKnown() {
    return keys.isEmpty();
  }

  private void add(TimeRange span, long rows) {
    ByteBuffer bytes = hash.hash();
    digests.add(new SpanDigest(span, new RangeHash(rows, bytes.getLong(), bytes.getLong())));
  }

  private DigestAnswer asAsked() throws StatusException {
    for (TimeRange span : query.spans()) {
      if (points >= DigestLimits.ANSWER_POINTS) {
        return new DigestAnswer(digests, false);
      }
      whole(span);
    }
    return new DigestAnswer(digests, true);
  }

  private void whole(TimeRange span) throws StatusException {
    if (nothingKnown()) {
      add(span, 0);
      return;
    }
    long rows = 0;
    long before = points;
    try (RowBlocks blocks = scan(span)) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (int row = from(block, 0); row < block.getPositionCount(); row = from(block, row + 1)) {
          points += rowBytes.write(block, row);
          rows++;
        }
        if (points - before > DigestLimits.SPAN_POINTS_MAX) {
          hash.hash();
          digests.add(new SpanDigest(span, RangeHash.tooMany()));
          return;
        }
      }
    }
    add(span, rows);
  }

  private DigestAnswer everyRows(TimeRange span, int rowsPerCut) throws StatusException {
    long from = span.first();
    long rows = 0;
    long last = 0;
    if (!nothingKnown()) {
      try (RowBlocks blocks = scan(span)) {
        for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
          for (int row = from(block, 0);
              row < block.getPositionCount();
              row = from(block, row + 1)) {
            if (rows == rowsPerCut) {
              add(new TimeRange(from, last), rows);
              from = last + 1;
              rows = 0;
              if (points >= DigestLimits.ANSWER_POINTS
                  || digests.size() == DigestLimits.SPANS_MAX) {
                return new DigestAnswer(digests, false);
              }
            }
            points += rowBytes.write(block, row);
            last = query.scale().toCoarse(block.getTimeByIndex(row));
            rows++;
          }
        }
      }
    }
    add(new TimeRange(from, span.last()), rows);
    return new DigestAnswer(digests, true);
  }

  private DigestAnswer rows(TimeRange span) throws StatusException {
    if (nothingKnown()) {
      return new DigestAnswer(List.of(), true);
    }
    try (RowBlocks blocks = scan(span)) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (int row = from(block, 0); row < block.getPositionCount(); row = from(block, row + 1)) {
          if (digests.size() == DigestLimits.PAGE_ROWS_MAX) {
            return new DigestAnswer(digests, false);
          }
          long time = query.scale().toCoarse(block.getTimeByIndex(row));
          rowBytes.write(block, row);
          digests.add(
              new SpanDigest(
                  new TimeRange(time, time), new RangeHash(1, hash.hash().getLong(), 0)));
        }
      }
    }
    return new DigestAnswer(digests, true);
  }
}
