package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TimeRange;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.store.SchemaMemory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tsfile.enums.TSDataType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the limit on schema memory at the leader and at the followers of a region. */
@Tag("slow")
class SeriesLimitTest {
  private static final UUID REGION = new UUID(2, 2);

  @TempDir Path directory;

  private static ApplyResult propose(Replicas nodes, LogEntry entry) {
    return nodes.leading(REGION).propose(entry).join();
  }

  @Test
  void aFullLeaderRejectsOnlyEntriesThatAddToTheSchema() throws Exception {
    try (Replicas nodes = new Replicas(directory, Replicas.small(1 << 20))) {
      SchemaMemory schema = nodes.start(1).schemaMemory();
      nodes.create(REGION, 1);
      nodes.apply(REGION, region -> region.propose(row("root.x.d", "s", 1, 1)));
      long usedBytes = schema.usedBytes();
      schema.setLimit(usedBytes);
      List<SeriesInfo> added = List.of(series("root.x.d", "new", TSDataType.INT64));

      for (LogEntry growing :
          List.of(
              row("root.x.d", "new", 1, 1),
              tablet("root.x.new", 0, 1, 1),
              new LogEntry.CreateSeries(added, false),
              new LogEntry.AlterSeries(
                  new SeriesKey("root.x.d", "s"), new PropertyChange.AddTags(Map.of("k", "v"))))) {
        assertThat(propose(nodes, growing))
            .isInstanceOfSatisfying(
                ApplyResult.Refused.class,
                refused -> assertThat(refused.code()).isEqualTo(StatusCode.SERIES_LIMIT));
      }
      assertThat(propose(nodes, changeset(added)))
          .as("a pipe must retry")
          .isInstanceOfSatisfying(
              ApplyResult.Unavailable.class,
              waiting -> assertThat(waiting.code()).isEqualTo(StatusCode.SERIES_LIMIT));
      assertThat(propose(nodes, row("root.x.d", "s", 2, 2)))
          .isInstanceOf(ApplyResult.Applied.class);
      assertThat(schema.usedBytes()).isEqualTo(usedBytes);

      schema.setLimit(0);
      assertThat(propose(nodes, changeset(added)))
          .as("its file is not staged")
          .isInstanceOf(ApplyResult.Unavailable.class);
      assertThat(propose(nodes, row("root.x.d", "new", 1, 1)))
          .isInstanceOf(ApplyResult.Applied.class);
      assertThat(schema.freeBytes())
          .as("no reservation is left")
          .isEqualTo(schema.limitBytes() - schema.usedBytes());
    }
  }

  @Test
  void aFullFollowerAppliesEverythingAndMakesItsLeaderStop() throws Exception {
    try (Replicas nodes = new Replicas(directory, Replicas.small(1 << 20))) {
      nodes.start(1);
      nodes.start(2);
      nodes.create(REGION, 1, 2);
      nodes.handOver(REGION, 1);
      nodes.host(2).schemaMemory().setLimit(1);
      nodes.mute.add(2);
      nodes.apply(REGION, region -> region.propose(row("root.x.d", "s", 1, 1)));
      nodes.mute.clear();

      AtomicInteger device = new AtomicInteger();
      Awaitility.await()
          .atMost(Replicas.PATIENCE)
          .until(
              () -> propose(nodes, row("root.x.d" + device.incrementAndGet(), "s", 1, 1)),
              result ->
                  result instanceof ApplyResult.Refused refused
                      && refused.message().contains("DataNode 2 is full"));

      nodes.apply(REGION, region -> region.propose(row("root.x.d", "s", 2, 2)));
      nodes.awaitEqual(REGION);
      assertThat(nodes.host(2).schemaMemory().usedBytes())
          .isPositive()
          .isEqualTo(nodes.host(1).schemaMemory().usedBytes());
    }
  }

  private static LogEntry changeset(List<SeriesInfo> series) {
    Source source = new Source(new UUID(3, 3), new UUID(4, 4));
    return new LogEntry.LoadFile(
        source, null, new AppliedPosition(1, 1, 1), "file", 1, 0, series, new TimeRange(1, 2));
  }
}
