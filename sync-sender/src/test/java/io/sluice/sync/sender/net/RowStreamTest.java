package io.sluice.sync.sender.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Linger;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowStreamTest {
  private static final StoredSeries SERIES =
      new StoredSeries(
          "root.plant.d", "s", false, TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one large write,                  1, 1000, false,    0,   25",
    "one row in a busy shared log,  1000,    1, false,    0,   25",
    "a fast writer,                   20,   20, false,    0,  100",
    "a very fast writer,            1000, 1000, false,    0,  200",
    "a longer linger of the sink,   1000, 1000, false, 5000, 5000",
    "a backlog,                     1000, 1000, true,  5000,    0"
  })
  void lingersLongerTheMoreWritesAChangesetHas(
      String name, long indexes, int points, boolean more, int sinkMs, long expectedMs)
      throws IOException {
    long[] numbers = LongStream.range(0, points).toArray();
    var batch = new RowBatch(List.of(new SeriesPoints(SERIES, numbers, numbers, points)));
    var rows = Optional.of(new ReadyRows(List.of(batch), more));
    var range = new ReadyRange(7, 7 + indexes, 0, Route.HERE, Optional.empty(), rows);
    var stream = new RowStream(new Frame.RowsAccepted(List.of()), Opening.VERSION);

    assertThat(stream.encode(1, range, 1, new Linger(sinkMs)).lingerMs())
        .as(name)
        .isEqualTo(expectedMs);
  }
}
