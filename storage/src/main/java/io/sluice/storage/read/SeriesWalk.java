package io.sluice.storage.read;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.RegionView;
import java.util.List;
import java.util.Set;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reads the points of one series one by one, in ascending order of time. Not thread-safe. */
public final class SeriesWalk implements AutoCloseable {
  private final RowBlocks rows;
  private TsBlock block;
  private int row;
  private boolean ended;

  /** Begins before the first point. The view stays open when the walk is closed. */
  public SeriesWalk(RegionReader reader, RegionView view, SeriesInfo series, TimeRange times)
      throws StatusException {
    this(
        reader.scan(
            ViewPart.sparing(view, Set.of()),
            new ScanRequest(
                List.of(series.key()), List.of(series.spec().type()), times, false, 0)));
  }

  /** Takes over an ascending scan of one series. */
  public SeriesWalk(RowBlocks rows) {
    this.rows = rows;
  }

  /** Moves to the next point, and returns whether there is one. */
  public boolean next() throws StatusException {
    if (!ended && (block == null || ++row == block.getPositionCount())) {
      block = rows.next();
      row = 0;
      ended = block == null;
    }
    return !ended;
  }

  public long time() {
    return block.getTimeByIndex(row);
  }

  /** Returns the value as an object that equals only the same value of the same type. */
  public Object value() {
    return block.getColumn(0).getObject(row);
  }

  /** Returns the value at a time, or null if there is none. The times of the calls must ascend. */
  public Object valueAt(long time) throws StatusException {
    boolean found = block != null || next();
    while (found && time() < time) {
      found = next();
    }
    return found && time() == time ? value() : null;
  }

  @Override
  public void close() {
    rows.close();
  }
}
