package io.sluice.storage.region.store;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.AppliedPositionMismatch;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.DurableRanges;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry.CreateSeries;
import io.sluice.storage.region.entry.LogEntry.ForgetSource;
import io.sluice.storage.region.entry.LogEntry.LoadFile;
import io.sluice.storage.region.entry.LogEntry.WriteCheckpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/** What pipes bring to a region, and what it remembers of their sources. */
class SourceChangesetsTest extends StoreFixture {
  @Test
  void aChangesetIsAppliedOnceHoweverOftenItComes() throws Exception {
    LoadFile first = stage("a", null, position(5));
    assertThat(apply(first)).isEqualTo(new Applied(1));
    assertThat(apply(first)).isEqualTo(new Applied(2));
    assertThat(apply(stage("b", null, position(9))))
        .isEqualTo(new AppliedPositionMismatch(position(5)));
    assertThat(apply(stage("c", position(4), position(9))))
        .isEqualTo(new AppliedPositionMismatch(position(5)));
    assertThat(apply(stage("d", position(5), position(9)))).isEqualTo(new Applied(5));
    try (RegionView view = store.view()) {
      assertThat(view.files()).extracting(SealedFile::end).containsExactly(1L, 5L);
      assertThat(view.files()).allMatch(SealedFile::loaded);
      assertThat(view.series(new SeriesKey(DEVICE, "s"))).isPresent();
    }
    assertThat(DurableRanges.firstAfter(store, 0)).as("not durable yet").isEmpty();
    seal();
    assertThat(DurableRanges.firstAfter(store, 0).orElseThrow().end()).isEqualTo(1);
    assertThat(store.image().appliedPositions()).containsEntry(SOURCE, position(9));
  }

  @Test
  void aFileOfTheRightLengthWithOtherBytesDoesNotCountAsStaged() throws Exception {
    LoadFile load = stage("a", null, position(5));
    assertThat(store.staged(load)).isTrue();
    Files.writeString(new RegionFolder(folder).staged("a"), "file b");
    assertThat(store.staged(load)).isFalse();
  }

  @Test
  void theStagedNameGoesOnlyWhenADurableManifestListsTheFile() throws Exception {
    apply(stage("a", null, position(5)));
    Path staged = new RegionFolder(folder).staged("a");
    assertThat(staged).exists();
    reopen();
    assertThat(store.image().files()).isEmpty();
    assertThat(
            apply(
                new LoadFile(
                    SOURCE,
                    null,
                    position(5),
                    "a",
                    Files.size(staged),
                    DurableFiles.crc32c(staged),
                    List.of(series(DEVICE, "s", TSDataType.INT64)),
                    new TimeRange(1, 2))))
        .isInstanceOf(Applied.class);
    store.goLive();
    assertThat(staged).exists();
    seal();
    assertThat(staged).doesNotExist();
    assertThat(store.durable().files().get(0).path()).hasContent("file a");
    reopen();
    assertThat(store.image().files()).hasSize(1);
  }

  @Test
  void aLoadedFileStandsAfterRowsOfItsDevices() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    apply(stage("a", null, position(5)));
    apply(row(DEVICE, "s", 1, 30));
    flushAll();
    seal();
    assertThat(store.durable().files())
        .extracting(SealedFile::end)
        .as("rows before, the file, rows after")
        .containsExactly(1L, 2L, 4L);
  }

  @Test
  void conflictsRefuseTheWholeChangesetNamingEachSeries() throws Exception {
    apply(
        new CreateSeries(
            List.of(series(DEVICE, "s", TSDataType.DOUBLE), series(DEVICE, "t", TSDataType.DOUBLE)),
            false));
    LoadFile load = stage("a", null, position(5));
    LoadFile both =
        new LoadFile(
            SOURCE,
            null,
            position(5),
            "a",
            load.lengthBytes(),
            load.crc32c(),
            List.of(
                series(DEVICE, "s", TSDataType.INT64),
                series(DEVICE, "t", TSDataType.INT64),
                series(DEVICE, "u", TSDataType.INT64)),
            load.range());
    assertThat(apply(both))
        .isInstanceOfSatisfying(
            ApplyResult.Conflicts.class,
            refused ->
                assertThat(refused.conflicts())
                    .extracting(SeriesConflict::measurement)
                    .containsExactly("s", "t"));
    assertThat(store.image().appliedPositions()).isEmpty();
    assertThat(store.image().series(new SeriesKey(DEVICE, "u"))).isEmpty();
    assertThat(new RegionFolder(folder).staged("a")).doesNotExist();
  }

  @Test
  void aFileThatIsNotTheOneAnnouncedStopsTheRegion() throws Exception {
    LoadFile load = stage("a", null, position(5));
    Files.writeString(new RegionFolder(folder).staged("a"), "file b");
    assertThatThrownBy(() -> apply(load)).isInstanceOf(RegionRefusedException.class);
  }

  @Test
  void leftoversInTheStagingFolderGoOnceTheLogIsReplayed() throws Exception {
    LoadFile load = stage("needed", null, position(5));
    Files.writeString(new RegionFolder(folder).staged("leftover"), "x");
    reopen();
    apply(load);
    assertThat(new RegionFolder(folder).staged("leftover")).exists();
    store.goLive();
    assertThat(new RegionFolder(folder).staged("leftover")).doesNotExist();
    assertThat(new RegionFolder(folder).staged("needed")).exists();
  }

  @Test
  void onlyItsOwnSessionWritesACheckpoint() throws Exception {
    assertThat(apply(new WriteCheckpoint(checkpoint(11), 3))).isInstanceOf(Refused.class);
    assertThat(apply(new WriteCheckpoint(checkpoint(11), 0))).isInstanceOf(Applied.class);
    assertThat(apply(new WriteCheckpoint(checkpoint(12), 0))).isInstanceOf(Refused.class);
    assertThat(apply(new WriteCheckpoint(checkpoint(12), 11))).isInstanceOf(Applied.class);
    assertThat(apply(new WriteCheckpoint(checkpoint(11), 11))).isInstanceOf(Refused.class);
    assertThat(store.image().checkpoints().get(SOURCE).session()).isEqualTo(12);
    seal();
    reopen();
    assertThat(store.image().checkpoints().get(SOURCE)).isEqualTo(checkpoint(12));
  }

  /** Found by the simulation of sender and receiver, where a checkpoint went back from 9 to 5. */
  @Test
  void whatASessionWroteLateDoesNotBringItsPositionBack() throws Exception {
    apply(new WriteCheckpoint(checkpoint(11, 2), 0));
    apply(new WriteCheckpoint(checkpoint(11, 9), 11));
    assertThat(apply(new WriteCheckpoint(checkpoint(11, 5), 11))).isInstanceOf(Refused.class);
    assertThat(store.image().checkpoints().get(SOURCE)).isEqualTo(checkpoint(11, 9));
    assertThat(apply(new WriteCheckpoint(checkpoint(12, 4), 11)))
        .as("a handshake may go back")
        .isInstanceOf(Applied.class);
  }

  @Test
  void forgettingASourceLeavesWhatANewerPipeWrote() throws Exception {
    apply(stage("a", null, new AppliedPosition(3, 1, 5)));
    apply(new WriteCheckpoint(checkpoint(1), 0));
    apply(new ForgetSource(SOURCE, 2));
    assertThat(store.image().checkpoints()).isEmpty();
    assertThat(store.image().appliedPositions()).hasSize(1);
    apply(new ForgetSource(SOURCE, 3));
    assertThat(store.image().appliedPositions()).containsValue(AppliedPosition.dropped(3));
    seal();
    reopen();
    assertThat(store.image().appliedPositions()).containsValue(AppliedPosition.dropped(3));
  }

  @Test
  void nothingOfADroppedPipeComesInHoweverLate() throws Exception {
    LoadFile first = stage("a", null, new AppliedPosition(3, 1, 5));
    apply(new ForgetSource(SOURCE, 3));
    AppliedPosition mark = AppliedPosition.dropped(3);
    assertThat(apply(first)).as("its first piece").isEqualTo(new AppliedPositionMismatch(mark));
    LoadFile next = stage("b", mark, new AppliedPosition(4, 1, 5));
    assertThat(apply(next)).as("of the next pipe").isInstanceOf(Applied.class);
    assertThat(apply(new ForgetSource(SOURCE, 3))).isInstanceOf(Applied.class);
    assertThat(store.image().appliedPositions()).containsValue(new AppliedPosition(4, 1, 5));
  }
}
