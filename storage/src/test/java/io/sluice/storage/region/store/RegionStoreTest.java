package io.sluice.storage.region.store;

import static io.sluice.storage.region.Writes.inMemory;
import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.DurableRanges;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.CreateSeries;
import io.sluice.storage.region.entry.LogEntry.DeleteData;
import io.sluice.storage.region.entry.LogEntry.DeleteSeries;
import io.sluice.storage.region.entry.LogEntry.NewLeader;
import io.sluice.storage.region.entry.LogEntry.Seal;
import io.sluice.storage.region.entry.LogEntry.WriteCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

class RegionStoreTest extends StoreFixture {
  @Test
  void anEpochCoversTheIndexesSinceTheLastEntryUnlessAnotherHasBegunThere() throws Exception {
    apply(new NewLeader(5));
    for (long number : List.of(6L, 7L)) {
      index += 10;
      apply(new NewLeader(number, 2));
    }
    assertThat(store.image().epochs())
        .isEqualTo(EpochHistory.EMPTY.with(1, 5).with(2, 6).with(23, 7));
  }

  @Test
  void rowsCreateSeriesAndRefuseAnotherType() throws Exception {
    assertThat(apply(row(DEVICE, "s", 1, 10))).isEqualTo(new Applied(1));
    LogEntry doubles = tablet(DEVICE, 0, 3, 1);
    assertThat(apply(doubles)).isInstanceOf(Applied.class);
    ApplyResult refused = apply(row(DEVICE, "s0", 1, 10));
    assertThat(refused)
        .isEqualTo(
            new Refused(
                StatusCode.METADATA_ERROR,
                "data type of root.x.d.s0 is not consistent, registered type DOUBLE,"
                    + " inserting type INT64"));
    assertThat(store.image().lastDataIndex()).isEqualTo(2);
    assertThat(store.image().index()).isEqualTo(3);
  }

  @Test
  void oneBadColumnRefusesTheWholeEntryAndCreatesNothing() throws Exception {
    apply(row(DEVICE, "s1", 1, 10));
    assertThat(apply(tablet(DEVICE, 0, 3, 3))).isInstanceOf(Refused.class);
    assertThat(store.image().series(pattern("root.**"))).hasSize(1);
  }

  @Test
  void anotherAlignmentIsRefused() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    SeriesInfo aligned = new SeriesInfo(DEVICE, true, series(DEVICE, "t", TSDataType.INT32).spec());
    assertThat(apply(new CreateSeries(List.of(aligned), false)))
        .isInstanceOfSatisfying(
            Refused.class, r -> assertThat(r.code()).isEqualTo(StatusCode.ALIGNMENT_ERROR));
  }

  @Test
  void aSeriesIsCreatedOnce() throws Exception {
    LogEntry create = new CreateSeries(List.of(series(DEVICE, "s", TSDataType.INT64)), false);
    assertThat(apply(create)).isInstanceOf(Applied.class);
    assertThat(apply(create))
        .isEqualTo(
            new Refused(StatusCode.SERIES_ALREADY_EXISTS, "Path [root.x.d.s] already exist"));
    assertThat(apply(new CreateSeries(List.of(series(DEVICE, "s", TSDataType.INT64)), true)))
        .isInstanceOf(Applied.class);
    assertThat(store.image().lastDataIndex()).isEqualTo(1);
  }

  @Test
  void aViewStaysAsItWasTaken() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    try (RegionView view = store.view()) {
      apply(row(DEVICE, "s", 2, 20));
      apply(new DeleteSeries(pattern("root.x.d.s")));
      seal();
      assertThat(inMemory(view, DEVICE, "s")).containsExactlyEntriesOf(Map.of(1L, 10L));
      assertThat(view.series(new SeriesKey(DEVICE, "s"))).isPresent();
      assertThat(view.hidden(new SeriesKey(DEVICE, "s"))).isEmpty();
      assertThat(view.appliedIndex()).isEqualTo(1);
    }
  }

  @Test
  void aSealedRangeIsVisibleFromMemoryThenFromItsFile() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    apply(new Seal());
    try (RegionView view = store.view()) {
      assertThat(view.files()).isEmpty();
      assertThat(view.memory().get(0).end()).isEqualTo(2);
      assertThat(inMemory(view, DEVICE, "s")).hasSize(1);
    }
    flushAll();
    try (RegionView view = store.view()) {
      assertThat(view.files()).hasSize(1);
      assertThat(inMemory(view, DEVICE, "s")).isEmpty();
    }
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void rangesWithoutPointsAdvanceWithoutAFile() throws Exception {
    apply(new NewLeader(99));
    seal();
    assertThat(store.durable().index()).isEqualTo(2);
    SealedFile nothing = DurableRanges.firstAfter(store, 0).orElseThrow();
    assertThat(nothing.path()).isNull();
    assertThat(nothing.end()).isEqualTo(2);
    assertThat(DurableRanges.firstAfter(store, 2)).isEmpty();
  }

  @Test
  void durableRangesGoFromFileToFile() throws Exception {
    for (int i = 0; i < 5; i++) {
      apply(row(DEVICE, "s", i, i));
      seal();
    }
    apply(row(DEVICE, "s", 9, 9));
    long position = 0;
    int files = 0;
    while (DurableRanges.firstAfter(store, position).isPresent()) {
      SealedFile next = DurableRanges.firstAfter(store, position).get();
      assertThat(next.end()).isGreaterThan(position);
      assertThat(next.path()).isRegularFile();
      position = next.end();
      files++;
    }
    assertThat(files).isEqualTo(5);
    assertThat(position).isEqualTo(store.durable().index());
  }

  @Test
  void bookkeepingIsNoDataToSeal() throws Exception {
    apply(new NewLeader(5));
    apply(new WriteCheckpoint(checkpoint(1), 0));
    assertThat(store.unsealed().data()).isFalse();
    assertThat(store.unsealed().anything()).isTrue();
    assertThat(store.image().lastDataIndex()).isZero();
    seal();
    assertThat(store.unsealed().anything()).isFalse();
    apply(row(DEVICE, "s", 1, 1));
    assertThat(store.unsealed().data()).isTrue();
  }

  @Test
  void aFailedFlushLosesNothingAndIsTriedAgain() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    apply(new Seal());
    writer.failNext(2);
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(store::flushNext).isInstanceOf(IOException.class);
      try (RegionView view = store.view()) {
        assertThat(inMemory(view, DEVICE, "s")).hasSize(1);
      }
    }
    flushAll();
    assertThat(store.durable().files()).hasSize(1);
  }

  @Test
  void afterACrashTheManifestIsExactlyItsIndex() throws Exception {
    apply(new NewLeader(7));
    apply(row(DEVICE, "s", 1, 10));
    seal();
    var sealed = store.durable();
    apply(row(DEVICE, "t", 2, 20));
    apply(new DeleteData(pattern("root.x.d.s"), TimeRange.ALL));
    apply(new WriteCheckpoint(checkpoint(1), 0));
    reopen();
    assertThat(store.image().index()).isEqualTo(sealed.index());
    assertThat(store.image().term()).isEqualTo(1);
    assertThat(store.image().series(pattern("root.**"))).hasSize(1);
    assertThat(store.image().epochs().spans()).containsExactly(new EpochHistory.Span(1, 7));
    assertThat(store.image().checkpoints()).isEmpty();
    assertThat(store.image().files()).isEqualTo(sealed.files());
  }

  @Test
  void filesOfRangesThatNeverBecameDurableAreRemoved() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    seal();
    Files.writeString(new RegionFolder(folder).sealed(99), "half a file");
    reopen();
    assertThat(new RegionFolder(folder).sealed(99)).doesNotExist();
    assertThat(store.image().files()).hasSize(1);
  }

  @Test
  void aMissingFileIsNamed() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    seal();
    Files.delete(store.durable().files().get(0).path());
    store.close();
    assertThatThrownBy(this::open)
        .isInstanceOf(RegionRefusedException.class)
        .hasMessageContaining(".tsfile");
    Files.writeString(new RegionFolder(folder).sealed(store.durable().index()), "root.x.d.s 1\n");
    store = open();
  }

  /** A pipe that finds no file up to the durable index passes that range as empty. */
  @Test
  void aViewHasTheFilesOfEveryRangeThatWasDurableBeforeIt() throws Exception {
    var writing = new AtomicBoolean(true);
    var reader =
        new FutureTask<Long>(
            () -> {
              long withoutFile = 0;
              while (writing.get()) {
                long durableIndex = store.durable().index();
                try (RegionView view = store.view()) {
                  withoutFile +=
                      view.memory().stream().filter(rows -> rows.end() <= durableIndex).count();
                }
              }
              return withoutFile;
            });
    new Thread(reader).start();
    try {
      for (int time = 0; time < 300; time++) {
        apply(row(DEVICE, "s", time, time));
        seal();
      }
    } finally {
      writing.set(false);
    }
    assertThat(reader.get()).isZero();
  }
}
