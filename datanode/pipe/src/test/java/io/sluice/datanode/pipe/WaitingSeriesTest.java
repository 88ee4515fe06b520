package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Quarantine;
import io.sluice.storage.region.store.SchemaMemory;
import io.sluice.sync.sender.core.Health;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cloud with two regions and little schema memory receives more series than it can hold. */
@Tag("pipes")
class WaitingSeriesTest extends ConnectedClusters {
  private static final long LIMIT_BYTES = 60_000;

  /** More than a pipe can quarantine for conflicts. */
  private static final int JOBS = Quarantine.SERIES_MAX + 500;

  WaitingSeriesTest() {
    super(1, 2);
  }

  @Test
  void aFloodGetsItsShareWhileTheOtherSeriesContinue() throws Exception {
    SchemaMemory memory = cloud.host().schemaMemory();
    memory.setLimit(LIMIT_BYTES);
    write(1, Stream.of("root.line.pump", "root.line.fan"));
    run(1);
    awaitEqual();

    write(2, jobs(0, JOBS));
    write(3, Stream.of("root.line.pump", "root.line.fan"));
    await().atMost(PATIENCE).until(() -> cloud.points().containsKey("root.line.fan.s 3"));
    await().atMost(PATIENCE).until(() -> memory.usedBytes() > LIMIT_BYTES * 3 / 4);
    assertThat(memory.usedBytes()).isLessThanOrEqualTo(LIMIT_BYTES * 4 / 5);

    edge.flush();
    edge.stop();
    edge.start();
    operate(PipeOperation.START, 1);
    write(4, Stream.concat(jobs(JOBS, 10), Stream.of("root.line.pump")));
    await().atMost(PATIENCE).until(() -> cloud.points().containsKey("root.line.pump.s 4"));
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(edge.pipes().reports().get(0).health().cause())
                    .contains("at least 10000 new series", "its share of the receiver's memory"));

    memory.setLimit(0);
    await()
        .atMost(PATIENCE)
        .until(() -> edge.pipes().reports().get(0).health().equals(Health.NORMAL));
    awaitEqual();
  }

  private static Stream<String> jobs(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(job -> "root.line.jobs.j" + job);
  }

  private void write(long time, Stream<String> devices) throws Exception {
    List<SeriesSpec> columns = List.of(Writes.spec("s", TSDataType.INT64));
    edge.write(
        new LogEntry.InsertRows(
            devices
                .map(device -> new LogEntry.Row(device, false, time, columns, List.of(time)))
                .toList()),
        "root.line.pump");
  }
}
