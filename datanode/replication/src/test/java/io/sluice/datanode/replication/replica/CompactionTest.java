package io.sluice.datanode.replication.replica;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.replication.RegionHostOptions;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.DurableRanges;
import io.sluice.storage.region.NoPeers;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.StoredPoints;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.read.ChunkPages;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Twelve hours of a trickle, a seal every two minutes, as fast as it goes. */
@Tag("replicas")
class CompactionTest {
  private static final int SEALS = 12 * 30;
  private static final int FILES_MAX = 64;

  /** Two segments, and what comes while they are written out. */
  private static final long LOG_BYTES_MAX = 24 << 20;

  /** Together more than the log may be. */
  private static final int ROWS = 8_000;

  private static final SeriesKey TRICKLE = new SeriesKey("root.x.d", "s");

  @TempDir Path folder;
  private final StoredPoints reader = new StoredPoints();
  private final UUID id = UUID.randomUUID();
  private final Map<Long, Long> received = new TreeMap<>();
  private volatile PipeFloor floor = new PipeFloor(0, 0, false);
  private RegionHost host;

  private enum Pipe {
    RUNNING,
    STOPPED,
    RECEIVER_AWAY
  }

  @BeforeEach
  void start() throws Exception {
    host =
        RegionHost.open(
            new RegionHostOptions(new UUID(1, 2), 1, folder, "127.0.0.1", 0, RegionOptions.DEFAULT),
            new FileTools(
                new TsFileSealer(SealOptions.DEFAULT),
                new TsFileMerger(SealOptions.DEFAULT),
                reader.files()::forget),
            new NoPeers());
    host.mergeAsAllowedBy(region -> Optional.of(List.of(floor)));
  }

  @AfterEach
  void stop() {
    host.close();
    reader.close();
  }

  @ParameterizedTest
  @EnumSource(Pipe.class)
  void liveFilesAndLogStaySmallAndNothingIsLost(Pipe pipe) throws Exception {
    LocalRegion region = host.create(id, "root.x", List.of(new RegionMember(1, "127.0.0.1", 1)));
    Map<Long, Long> written = new TreeMap<>();
    List<Path> begun = new ArrayList<>();
    for (int seal = 0; seal < SEALS; seal++) {
      put(region, seal, seal, written);
      put(region, seal / 2, -seal, written);
      assertThat(region.propose(tablet("root.x.bulk", 0, ROWS, 1)).get())
          .isInstanceOf(Applied.class);
      assertThat(region.flush().get(60, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
      if (pipe == Pipe.RUNNING || seal < SEALS / 4) {
        ship(region);
      } else if (seal == SEALS / 4 + 5 && pipe == Pipe.RECEIVER_AWAY) {
        begun = begin(region);
        assertThat(begun).isNotEmpty();
      }
      assertThat(region.figures().files()).as("seal %s", seal).isLessThanOrEqualTo(FILES_MAX);
      awaitFewer(region);
    }
    assertThat(begun).allSatisfy(path -> assertThat(path).exists());
    ship(region);
    assertThat(received).isEqualTo(written);
    assertThat(trickle(region)).isEqualTo(written);
    awaitFewer(region);
  }

  /**
   * Two minutes are long: what is worth a merge is merged before they are over, and the log purged
   * behind it.
   */
  private void awaitFewer(LocalRegion region) {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(2))
        .until(() -> region.figures().files() <= FILES_MAX - 16 && logBytes() < LOG_BYTES_MAX);
  }

  /** Of the region's log on disk. */
  private long logBytes() throws Exception {
    return DurableFiles.bytesBelow(folder.resolve("raft").resolve(id.toString()));
  }

  private void put(LocalRegion region, long time, long value, Map<Long, Long> written)
      throws Exception {
    assertThat(region.propose(row("root.x.d", "s", time, value)).get()).isInstanceOf(Applied.class);
    written.put(time, value);
  }

  /** Sends every range that is durable; the receiver applies them one after another. */
  private void ship(LocalRegion region) throws Exception {
    while (true) {
      try (RegionView view = region.view()) {
        Optional<SealedFile> next = DurableRanges.firstAfter(region, floor.position());
        if (next.isEmpty()) {
          return;
        }
        assertThat(view.appliedIndex()).isGreaterThanOrEqualTo(floor.position());
        if (next.get().path() != null) {
          receive(next.get());
        }
        floor = new PipeFloor(next.get().end(), next.get().end(), false);
      }
    }
  }

  private void receive(SealedFile file) throws Exception {
    FileKey key = new FileKey(file.path(), file.lengthBytes(), file.crc32c());
    SealedFileReader files = reader.files();
    for (ChunkSpan chunk : files.chunks(key, TRICKLE)) {
      ChunkPages pages = files.pages(chunk);
      for (int page = 0; page < pages.count(); page++) {
        PointBatch points = pages.read(page);
        for (int i = 0; i < points.count(); i++) {
          received.put(points.times()[i], points.longs()[i]);
        }
      }
    }
  }

  /** The transfer of what is durable beyond the position begins, and gets no further. */
  private List<Path> begin(LocalRegion region) {
    List<Path> begun = new ArrayList<>();
    long at = floor.position();
    for (Optional<SealedFile> next = DurableRanges.firstAfter(region, at);
        next.isPresent();
        next = DurableRanges.firstAfter(region, at)) {
      at = next.get().end();
      if (next.get().path() != null) {
        begun.add(next.get().path());
      }
    }
    floor = new PipeFloor(floor.position(), at, false);
    return begun;
  }

  private Map<Long, Long> trickle(LocalRegion region) throws Exception {
    Map<Long, Long> points = new TreeMap<>();
    String prefix = TRICKLE.path() + " ";
    reader
        .of(region::view)
        .forEach(
            (name, value) -> {
              if (name.startsWith(prefix)) {
                points.put(Long.parseLong(name.substring(prefix.length())), value);
              }
            });
    return points;
  }

  @Test
  @Tag("essential")
  void aDeletionBetweenTheSurveyAndItsOrderIsRecordedToo() throws Exception {
    LocalRegion region = host.create(id, "root.x", List.of(new RegionMember(1, "127.0.0.1", 1)));
    host.mergeAsAllowedBy(any -> Optional.empty());
    for (int time = 0; time < 12; time++) {
      put(region, time, time, new TreeMap<>());
      region.flush().get();
    }
    var calls = new AtomicInteger();
    host.mergeAsAllowedBy(
        new PipeFloors() {
          @Override
          public Optional<List<PipeFloor>> of(UUID any) {
            return Optional.of(List.of());
          }

          /** The planner asks before and after its survey. */
          @Override
          public List<FreedRanges.Pipe> pipesOf(UUID any) {
            if (calls.incrementAndGet() == 2) {
              region
                  .propose(
                      new LogEntry.DeleteData(PipeSelection.ALL.patterns(), new TimeRange(3, 3)))
                  .join();
            }
            return List.of(new FreedRanges.Pipe(1, PipeSelection.ALL, false, 0));
          }
        });
    put(region, 12, 12, new TreeMap<>());
    region.flush().get();

    await().atMost(Duration.ofSeconds(60)).until(() -> region.figures().files() < 8);
    assertThat(region.image().removals().freed()).anyMatch(range -> range.times().contains(3));
  }
}
