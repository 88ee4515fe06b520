package io.sluice.storage.tsfile.merge;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.read.PageDecoder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.tsfile.file.metadata.IChunkMetadata;

/**
 * One series in one file from its first visible point to its last. It always knows a lower bound
 * for the time of its next point, and decodes a page only when the merge reaches it. Not
 * thread-safe.
 */
final class SeriesCursor {
  private final int rank;
  private final OpenTsFile file;
  private final RowTimes rows;
  private final List<IChunkMetadata> chunks;
  private final DeletedRanges hidden;
  private final UnaryOperator<PointBatch> conversion;
  private int nextChunk;

  /** Of the chunk being read, null between chunks. */
  private ChunkLayout layout;

  private int round;
  private int nextPage;

  /** The page being read, null before it is decoded. */
  private PointBatch points;

  private int at;
  private long bound;

  /**
   * @param rank of two points at one time the one of the higher rank wins
   * @param rows null unless the series of the device share their timestamps
   * @param chunks by ascending time, at least one, none hidden whole
   * @param conversion gives a page the type that is written; it may omit points
   */
  SeriesCursor(
      int rank,
      OpenTsFile file,
      RowTimes rows,
      List<IChunkMetadata> chunks,
      DeletedRanges hidden,
      UnaryOperator<PointBatch> conversion) {
    this.rank = rank;
    this.file = file;
    this.rows = rows;
    this.chunks = chunks;
    this.hidden = hidden;
    this.conversion = conversion;
    this.bound = chunks.get(0).getStartTime();
  }

  /** Returns a new cursor for a range of the stored timestamps, unless no chunk overlaps it. */
  Optional<SeriesCursor> restart(TimeRange times) {
    List<IChunkMetadata> overlapping =
        chunks.stream().filter(chunk -> ChunkFacts.of(chunk).times().overlaps(times)).toList();
    return overlapping.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SeriesCursor(rank, file, rows, overlapping, hidden.butOnly(times), conversion));
  }

  /** Returns the number of points in the chunks, including the hidden ones. */
  long storedPoints() {
    return chunks.stream().mapToLong(chunk -> chunk.getStatistics().getCount()).sum();
  }

  int rank() {
    return rank;
  }

  /** A lower bound for the next point's time; exactly that time once {@link #ready}. */
  long bound() {
    return bound;
  }

  boolean ready() {
    return points != null;
  }

  /** The page the next point is in; only when {@link #ready}. */
  PointBatch points() {
    return points;
  }

  /** The next point's position in {@link #points}. */
  int at() {
    return at;
  }

  /** Reads just enough for a better bound, or for points; returns false when none is left. */
  boolean refine() throws IOException {
    if (layout == null) {
      IChunkMetadata chunk = chunks.get(nextChunk++);
      layout = ChunkLayout.read(file, ChunkFacts.of(chunk));
      round = rows == null ? 0 : rows.roundOf(chunk);
      nextPage = 0;
    } else {
      PointBatch left = conversion.apply(hidden.leaveOut(decode(nextPage++)));
      if (left.count() > 0) {
        points = left;
        at = 0;
        bound = left.times()[0];
        return true;
      }
    }
    return seek();
  }

  private PointBatch decode(int number) throws IOException {
    ChunkLayout.Page page = layout.pages().get(number);
    return rows == null
        ? PageDecoder.points(file, layout.header(), page)
        : PageDecoder.points(
            file, layout.header(), page, rows.page(round, number, layout.pages().size()));
  }

  /** Skips the points before {@code position}; returns false when none is left. */
  boolean skipTo(int position) {
    if (position < points.count()) {
      at = position;
      bound = points.times()[position];
      return true;
    }
    points = null;
    return seek();
  }

  private boolean seek() {
    while (layout != null && nextPage < layout.pages().size()) {
      ChunkLayout.Page page = layout.pages().get(nextPage);
      if (page.points() > 0 && !hidden.cover(new TimeRange(page.firstTime(), page.lastTime()))) {
        bound = Math.max(bound, page.firstTime());
        return true;
      }
      nextPage++;
    }
    layout = null;
    if (nextChunk == chunks.size()) {
      return false;
    }
    bound = Math.max(bound, chunks.get(nextChunk).getStartTime());
    return true;
  }
}
