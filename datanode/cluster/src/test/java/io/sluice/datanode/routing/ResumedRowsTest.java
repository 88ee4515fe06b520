package io.sluice.datanode.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TimeColumn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows whose scans are paused, closed and lost on the way. */
class ResumedRowsTest {
  private static final int ROWS = 200;

  private final Random random = new Random(5);
  private int open;
  private int opened;
  private int lossCode = StatusCode.NO_SUCH_QUERY;
  private boolean losing = true;

  private RowBlocks scan(ScanRequest request) {
    open++;
    opened++;
    long first = Math.max(0, request.times().first());
    long last = Math.min(ROWS - 1, request.times().last());
    long[] times =
        LongStream.rangeClosed(first, last)
            .map(time -> request.descending() ? last - (time - first) : time)
            .limit(request.limitRows() == 0 ? ROWS : request.limitRows())
            .toArray();
    return new RowBlocks() {
      private int next;
      private boolean closed;

      @Override
      public TsBlock next() throws StatusException {
        if (losing && next > 0 && random.nextInt(4) == 0) {
          throw new StatusException(lossCode, "lost on purpose");
        }
        if (next == times.length) {
          return null;
        }
        int end = Math.min(times.length, next + 1 + random.nextInt(9));
        long[] block = java.util.Arrays.copyOfRange(times, next, end);
        next = end;
        return new TsBlock(block.length, new TimeColumn(block.length, block));
      }

      @Override
      public void close() {
        open -= closed ? 0 : 1;
        closed = true;
      }
    };
  }

  private List<Long> read(boolean descending, long limitRows) throws StatusException {
    ScanRequest request =
        new ScanRequest(
            List.of(new SeriesKey("root.v.d", "s")),
            List.of(TSDataType.INT64),
            TimeRange.ALL,
            descending,
            limitRows);
    List<Long> times = new ArrayList<>();
    try (ResumedRows rows = new ResumedRows(this::scan, request)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int i = 0; i < block.getPositionCount(); i++) {
          times.add(block.getTimeByIndex(i));
        }
        if (random.nextInt(3) == 0) {
          rows.pause();
          assertThat(open).as("paused rows hold nothing").isZero();
        }
      }
    }
    return times;
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 57, ROWS, ROWS + 1})
  void everyRowComesOnceAndInOrder(long limitRows) throws Exception {
    long shown = limitRows == 0 ? ROWS : Math.min(ROWS, limitRows);
    assertThat(read(false, limitRows))
        .containsExactlyElementsOf(LongStream.range(0, shown).boxed().toList());
    assertThat(read(true, limitRows))
        .containsExactlyElementsOf(
            LongStream.range(0, shown).map(i -> ROWS - 1 - i).boxed().toList());
    assertThat(open).isZero();
    assertThat(opened).isGreaterThan(1);
  }

  @Test
  void whatIsWrongWithTheRowsIsSaid() {
    lossCode = StatusCode.INTERNAL_ERROR;
    assertThatThrownBy(() -> read(false, 0))
        .isInstanceOf(StatusException.class)
        .hasMessage("lost on purpose");
    assertThat(open).isZero();
  }
}
