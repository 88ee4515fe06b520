package io.sluice.datanode.collector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.common.value.Quality;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.StoredSamples;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.search.Found;
import io.sluice.datanode.ingest.IngestThreads;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.sql.SqlParser;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The writes of a collector, through its queue to a fake cluster. */
class CollectedSeriesTest {
  private static final long NOW_MS = 1_700_000_000_000L;
  private static final long NOW = NOW_MS * Ticks.MS;
  private static final Variable LEVEL = new Variable("Objects/level", "i=1", "root.plc", "level");

  private final FakeCluster cluster = new FakeCluster();
  private final Sessions sessions = cluster.sessions(Credentials.of("root", "root"));
  private final IngestThreads threads = new IngestThreads(1, 0, () -> 0);
  private CollectorStatus status;
  private RowQueue queue;
  private CollectedSeries series;
  private volatile boolean full = true;

  @BeforeEach
  void open() throws Exception {
    status = new CollectorStatus(SimulatedPlant.parse(), () -> 0);
    SessionWriter writer = CollectedSeries.open(sessions).writer();
    queue =
        threads
            .loop()
            .submit(() -> new RowQueue(threads, "root.plc", writer, status, () -> 0))
            .get();
    series = new CollectedSeries("root.plc", sessions, queue);
  }

  @AfterEach
  void close() {
    threads.close();
  }

  private static Batch valueOf(Variable variable) {
    return new Batch(
        List.of(new Batch.Sample(variable, NOW, TSDataType.INT64, 7L, Quality.GOOD)), List.of());
  }

  private Map<Variable, String> write(Batch batch) throws IOException {
    return series.write(batch, Optional.empty(), /* urgent= */ true);
  }

  /** Returns the points of the only series with a name, with times relative to NOW_MS. */
  private List<String> points(String name) throws StatusException {
    List<String> points = new ArrayList<>();
    try (Session session = CollectedSeries.open(sessions);
        var cursor =
            (Cursor) session.execute("SELECT " + name + " FROM root.**", Session.NO_TIMEOUT)) {
      cursor.read(
          block -> {
            IntStream.range(0, block.getPositionCount())
                .forEach(
                    i ->
                        points.add(
                            (block.getTimeByIndex(i) - NOW_MS)
                                + "="
                                + block.getColumn(0).getObject(i)));
            return block.getPositionCount();
          });
    }
    return points;
  }

  private FakeRegionAccess region() throws StatusException {
    return (FakeRegionAccess) cluster.regionForWriting("root.plc");
  }

  private Future<Map<Variable, String>> stalledWrite() throws StatusException {
    FakeRegionAccess region = region();
    region.beforeEach =
        () -> {
          if (full) {
            region.answerNext(new ApplyResult.Refused(StatusCode.READ_ONLY, "the disk is full"));
          }
        };
    var write = new FutureTask<>(() -> write(valueOf(LEVEL)));
    new Thread(write).start();
    await().until(() -> status.info(1).getState().equals("STALLED"));
    return write;
  }

  @Test
  void aWriteWaitsForAFullDisk() throws Exception {
    Future<Map<Variable, String>> write = stalledWrite();
    assertThat(status.info(1).getCause()).contains("the disk is full");
    assertThat(write).isNotDone();

    full = false;

    assertThat(write.get(1, TimeUnit.MINUTES)).isEmpty();
    assertThat(points("level")).containsExactly("0=7");
    assertThat(status.findings()).isEmpty();
  }

  @Test
  void aStopFailsAStalledWrite() throws Exception {
    Future<Map<Variable, String>> write = stalledWrite();

    queue.stop();

    assertThatThrownBy(() -> write.get(1, TimeUnit.MINUTES)).hasCauseInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"level", "time", "root", "1e3", "17", "a.b", "*", "a` FROM root.**;"})
  void aHoleIsMarkedAfterThePreviousPoint(String name) throws Exception {
    String node = LinePaths.node(name);
    var variable = new Variable(name, "i=1", "root.plc." + node, node);
    assertThat(write(valueOf(variable))).isEmpty();

    write(
        new Batch(
            List.of(), List.of(new Batch.Hole(variable, NOW - Ticks.SECOND, NOW + Ticks.SECOND))));

    assertThat(points(SqlParser.spelling(variable.quality()))).containsExactly("0=192", "1=500");
    assertThat(
            series.read(
                List.of(
                    new StoredSamples.Lookup(variable, NOW, NOW),
                    new StoredSamples.Lookup(
                        new Variable("new", "i=2", "root.new", "s"), NOW, NOW + Ticks.SECOND))))
        .isEqualTo(valueOf(variable).samples());
  }

  @Test
  void aUnitIsSetWithTheFirstValueAndCheckedOncePerSearch() throws Exception {
    var scans = new AtomicInteger();
    var units =
        new Units(
            series,
            task -> {
              scans.incrementAndGet();
              task.run();
            });
    List<Found> found =
        List.of(
            new Found(
                LEVEL, new AddressSpace.Shape(TSDataType.INT64, null, true, false), "mm", 1, 1, 0));
    units.found(found);
    write(valueOf(LEVEL));
    units.stored(valueOf(LEVEL));
    assertThat(region().entries)
        .filteredOn(LogEntry.AlterSeries.class::isInstance)
        .singleElement()
        .asString()
        .contains("unit=mm");

    scans.set(0);
    units.found(found);
    units.stored(valueOf(LEVEL));

    assertThat(scans).hasValue(1);
  }

  @Test
  void theLatestSampleOfEachVariableIsFound() throws Exception {
    var oil = new Variable("Objects/oil temp", "i=2", "root.plc.a-b", "`oil temp`");
    var never = new Variable("Objects/never", "i=3", "root.plc", "never");
    Batch.Sample bad = Batch.Sample.ofQuality(LEVEL, NOW + Ticks.SECOND, Quality.BAD);
    write(valueOf(LEVEL));
    write(valueOf(oil));
    write(new Batch(List.of(bad), List.of()));

    assertThat(series.latest(List.of(LEVEL, oil, never)))
        .containsExactlyInAnyOrder(bad, valueOf(oil).samples().get(0));
    assertThat(series.latest(List.of())).isEmpty();
  }

  @Test
  void aLookupReturnsOnlyItsEarliestPoints() throws Exception {
    Variable element = LEVEL.element(0);
    var batch = new Batch();
    for (long i = 0; i < 5; i++) {
      batch
          .samples()
          .add(new Batch.Sample(element, NOW + i * Ticks.MS, TSDataType.INT64, i, Quality.GOOD));
    }
    write(batch);

    assertThat(series.read(List.of(new StoredSamples.Lookup(element, NOW, NOW + Ticks.SECOND, 2))))
        .isEqualTo(batch.samples().subList(0, 2));
  }

  @Test
  void aVariableIsSentOnChangeFromItsFirstValue() throws Exception {
    write(valueOf(LEVEL));

    try (Session session = CollectedSeries.open(sessions)) {
      assertThat(session.schema().findSeries("root.plc.level").get(0).sampling())
          .isEqualTo(Sampling.onChange(Sampling.SetBy.COLLECTOR));
    }
  }
}
