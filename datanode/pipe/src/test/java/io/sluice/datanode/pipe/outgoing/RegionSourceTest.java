package io.sluice.datanode.pipe.outgoing;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.FlippedBit;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.pipe.PipeNode;
import io.sluice.storage.region.DurableRanges;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.read.CorruptFileException;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.RowBounds;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.SourceRegionContract;
import io.sluice.sync.sender.port.Wanted;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails with this bug: a new leader's log end below the Seal of the former one's range. */
@Tag("pipes")
@Tag("essential")
class RegionSourceTest extends SourceRegionContract {
  private static final String DEVICE = "root.a.d";

  @TempDir Path folder;
  private InProcessCluster<PipeNode> cluster;
  private PipeNode node;

  @BeforeEach
  void start() throws Exception {
    cluster = InProcessCluster.start(folder, 1, PipeNode.factory(1));
    node = cluster.node(1);
    node.targets().ensureDatabase("root.a");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Override
  protected SourceRegion region() {
    return node.source(node.regions().get(0));
  }

  @Override
  protected void write(long time) throws Exception {
    node.write(row(DEVICE, "s", time, time), DEVICE);
  }

  @Override
  protected void seal() throws Exception {
    node.flush();
  }

  @Override
  protected SeriesConflict series() {
    return new SeriesConflict(DEVICE, "s", "types differ");
  }

  @Override
  protected void rejoin(long pipeNumber) throws Exception {
    node.write(new LogEntry.Rejoin(pipeNumber), DEVICE);
  }

  @Test
  void rowsInMemoryAreCountedUntilTheyAreInAFile() throws Exception {
    write(10);
    write(11);
    assertThat(region().backlog(1, 0, 0).unsealedRows()).isEqualTo(2);
    seal();
    assertThat(region().backlog(1, 0, 0).unsealedRows()).isZero();
    assertThat(region().backlog(1, 0, 0).files()).isEqualTo(1);
  }

  /** The receiver would refuse its bytes forever. */
  @Test
  void aCorruptFileIsNamedAndNotSent() throws Exception {
    write(10);
    seal();
    LocalRegion region = node.regions().get(0);
    SealedFile file = DurableRanges.firstAfter(region, 0).orElseThrow();
    FlippedBit.at(file.path(), file.lengthBytes() / 2);
    assertThatThrownBy(() -> node.source(region).openNextAfter(0, EVERYTHING))
        .isInstanceOf(CorruptFileException.class)
        .hasMessageContaining(file.path().toString());
  }

  @Test
  void valuesOfASeriesThatIsThereAgainWithAnotherTypeAreSent() throws Exception {
    node.write(row(DEVICE, "s0", 10, 1), DEVICE);
    write(10);
    seal();
    node.write(
        new LogEntry.DeleteSeries(
            List.of(PathPattern.parse(DEVICE + ".s0"), PathPattern.parse(DEVICE + ".s"))),
        DEVICE);
    Wanted withoutDeletions =
        new Wanted(1, PipeScope.from(Long.MIN_VALUE), false, UUID.randomUUID());
    assertThat(sent(withoutDeletions)).as("as it was written").containsExactly("s", "s0");

    node.write(Writes.tablet(DEVICE, 20, 1, 1), DEVICE);
    write(20);
    assertThat(sent(withoutDeletions)).containsExactly("s", "s0");
  }

  private List<String> sent(Wanted wanted) throws Exception {
    ReadyRange range = region().openNextAfter(0, wanted).orElseThrow();
    try (ChangesetFile file = range.file().orElseThrow()) {
      return new ChunkCutter(SealOptions.DEFAULT)
          .series(file.path()).stream().map(one -> one.spec().measurement()).toList();
    }
  }

  /** A handshake that named a lower end would be answered with all of the history again. */
  @Test
  void aNewLeaderWhoseOwnFilesLagNamesAnEndAtOrAboveEveryRangeOfTheFormerOne() throws Exception {
    write(10);
    seal();
    LocalRegion region = node.regions().get(0);
    ReadyRange range = node.source(region).openNextAfter(0, EVERYTHING).orElseThrow();
    range.file().ifPresent(ChangesetFile::close);
    assertThat(range.end()).as("the Seal's").isGreaterThan(region.image().lastDataIndex());
    LocalRegion lagging =
        (LocalRegion)
            Proxy.newProxyInstance(
                LocalRegion.class.getClassLoader(),
                new Class<?>[] {LocalRegion.class},
                (proxy, method, arguments) ->
                    method.getName().equals("durableIndex")
                        ? Long.valueOf(0)
                        : method.invoke(region, arguments));
    assertThat(node.source(lagging).logEnd()).isGreaterThanOrEqualTo(range.end());
  }

  /** Seen to fail when it is looked first what is quarantined: the pipe passed the series by. */
  @Test
  void whatRejoinsWhileTheNextRangeIsLookedForIsSent() throws Exception {
    write(10);
    seal();
    ReadyRange refused = region().openNextAfter(0, EVERYTHING).orElseThrow();
    refused.file().orElseThrow().close();
    region().quarantine(EVERYTHING.pipeNumber(), refused.end(), List.of(series()));
    LocalRegion region = node.regions().get(0);
    boolean[] rejoined = new boolean[1];
    LocalRegion slow =
        (LocalRegion)
            Proxy.newProxyInstance(
                LocalRegion.class.getClassLoader(),
                new Class<?>[] {LocalRegion.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("view") && !rejoined[0]) {
                    rejoined[0] = true;
                    rejoin(EVERYTHING.pipeNumber());
                    write(20);
                    seal();
                  }
                  return method.invoke(region, arguments);
                });
    List<TimeRange> sent = new ArrayList<>();
    long position = refused.end();
    while (!rejoined[0] || position < region.image().lastDataIndex()) {
      Optional<ReadyRange> range = node.source(slow).openNextAfter(position, EVERYTHING);
      position = range.map(ReadyRange::end).orElse(position);
      if (range.flatMap(ReadyRange::file).isPresent()) {
        try (ChangesetFile file = range.get().file().get()) {
          sent.add(new ChunkCutter(SealOptions.DEFAULT).contents(file.path()).times());
        }
      }
    }
    assertThat(sent).containsExactly(new TimeRange(10, 10), new TimeRange(20, 20));
  }

  @Test
  void handshakeBeforeABegunRangeDoesNotSendItsFile() throws Exception {
    node.write(
        new LogEntry.CreateSeries(List.of(Writes.series(DEVICE, "s", TSDataType.INT64)), false),
        DEVICE);
    seal();
    SourceRegion source = region();
    long start = source.openNextAfter(0, rows(List.of())).orElseThrow().end();
    write(10);
    long applied = source.openNextAfter(start, rows(List.of())).orElseThrow().end();
    write(11);
    seal();

    Wanted again = rows(List.of(applied));
    assertThat(source.openNextAfter(0, again).orElseThrow().end()).isEqualTo(start);
    ReadyRange repeated = source.openNextAfter(start, again).orElseThrow();
    assertThat(repeated.end()).isEqualTo(applied);
    assertThat(repeated.rows()).isPresent();
  }

  @Test
  void rowsThatMustBeResumableAreTheSameFileEachTime() throws Exception {
    SourceRegion source = region();
    write(1);
    long start = source.openNextAfter(0, rows(List.of())).orElseThrow().end();
    write(2);
    long end = source.openNextAfter(start, rows(List.of())).orElseThrow().end();
    Wanted resumable = rows(new RowBounds(List.of(), 512, end));

    try (ChangesetFile first =
        source.openNextAfter(start, resumable).orElseThrow().file().orElseThrow()) {
      write(3);
      seal();
      try (ChangesetFile again =
          source.openNextAfter(start, resumable).orElseThrow().file().orElseThrow()) {
        assertThat(again.crc32c()).isEqualTo(first.crc32c());
      }
    }
    assertThat(source.openNextAfter(end, resumable).orElseThrow().rows()).isPresent();
  }

  /** One region of the receiver has lost everything, and another is inside the held range. */
  @Test
  void rowsDoNotPassAMergedFileThatBeginsBeforeTheirRange() throws Exception {
    LocalRegion region = node.regions().get(0);
    SourceRegion source = region();
    receive(1);
    write(2);
    seal();
    long start = region.durableIndex();
    receive(3);
    long applied = source.openNextAfter(start, rows(List.of())).orElseThrow().end();
    seal();
    node.write(new LogEntry.Compact(0, region.durableIndex(), false), DEVICE);
    await().atMost(Duration.ofSeconds(60)).until(() -> region.image().files().size() == 2);

    List<TimeRange> sent = new ArrayList<>();
    for (long position = 0; position < applied; ) {
      ReadyRange range = source.openNextAfter(position, rows(List.of(applied))).orElseThrow();
      position = range.end();
      if (range.file().isPresent()) {
        try (ChangesetFile file = range.file().get()) {
          sent.add(new ChunkCutter(SealOptions.DEFAULT).contents(file.path()).times());
        }
      }
    }
    assertThat(sent).containsExactly(new TimeRange(2, 2), new TimeRange(1, 3));
  }

  /** Writes a point that another cluster has streamed to this one. */
  private void receive(long time) throws Exception {
    var sender = new Source(new UUID(7, 7), new UUID(8, 8));
    var series =
        new StoredSeries(
            DEVICE, "s", false, TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);
    node.write(
        new LogEntry.LoadRows(
            sender,
            Route.HERE,
            node.regions().get(0).image().appliedPositions().get(sender),
            new AppliedPosition(1, 1, time),
            List.of(new SeriesPoints(series, new long[] {time}, new long[] {time}, 1))),
        DEVICE);
  }

  private static Wanted rows(List<Long> positions) {
    return rows(new RowBounds(positions, 8192, 0));
  }

  private static Wanted rows(RowBounds bounds) {
    return new Wanted(1, EVERYTHING.scope(), true, EVERYTHING.receiver(), 0, Optional.of(bounds));
  }
}
