package io.sluice.storage.region.store;

import static io.sluice.storage.region.Writes.inMemory;
import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.AppliedPositionMismatch;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.CreateSeries;
import io.sluice.storage.region.entry.LogEntry.DeleteData;
import io.sluice.storage.region.entry.LogEntry.DeleteSeries;
import io.sluice.storage.region.entry.LogEntry.LoadDeletion;
import io.sluice.storage.region.image.ClientDeletions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/** Deletions by clients and by pipes, and the drop of the whole database. */
class RegionDeletionsTest extends StoreFixture {
  @Test
  void aDeletionSealsWhateverIsInMemory() throws Exception {
    apply(row("root.x.other", "s", 1, 10));
    apply(row(DEVICE, "s", 1, 10));
    apply(new DeleteData(pattern("root.x.none.*"), TimeRange.ALL));
    assertThat(store.flushWaits()).isFalse();
    apply(new DeleteData(pattern("root.x.d.*"), new TimeRange(0, 5)));
    assertThat(store.flushWaits()).isTrue();
    apply(row(DEVICE, "s", 2, 20));
    flushAll();
    SealedFile before = store.durable().files().get(0);
    assertThat(before.end()).isEqualTo(3);
    try (RegionView view = store.view()) {
      Hidden hidden = view.hidden(new SeriesKey(DEVICE, "s")).get(0);
      assertThat(hidden).isEqualTo(new Hidden(new TimeRange(0, 5), 4));
      assertThat(before.end()).isLessThan(hidden.atIndex());
      assertThat(inMemory(view, DEVICE, "s")).containsOnlyKeys(2L);
    }
    apply(new DeleteData(pattern("root.x.other.s"), TimeRange.ALL));
    assertThat(store.flushWaits()).isTrue();
  }

  @Test
  void aDeletedSeriesMayComeBackWithAnotherType() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    apply(new DeleteSeries(pattern("root.x.**")));
    assertThat(store.image().series(pattern("root.**"))).isEmpty();
    apply(
        new CreateSeries(
            List.of(new SeriesInfo(DEVICE, true, series(DEVICE, "s", TSDataType.TEXT).spec())),
            false));
    assertThat(store.image().series(new SeriesKey(DEVICE, "s")).orElseThrow().aligned()).isTrue();
    seal();
    reopen();
    SeriesInfo again = store.image().series(new SeriesKey(DEVICE, "s")).orElseThrow();
    assertThat(again.spec().type()).isEqualTo(TSDataType.TEXT);
    assertThat(store.view().hidden(new SeriesKey(DEVICE, "s")))
        .containsExactly(new Hidden(TimeRange.ALL, 2, Route.HERE, true));
  }

  private static LoadDeletion deletion(
      AppliedPosition expect, AppliedPosition set, String measurement) {
    Deletion.Device device = new Deletion.Device(DEVICE, List.of(measurement, "unknown"));
    return new LoadDeletion(
        SOURCE, expect, set, new Deletion(new TimeRange(0, 5), true, List.of(device)));
  }

  /** Fails if the manifest does not store the origins of files. */
  @Test
  void aDeletionOfASourceHidesOnlyWhatItBroughtAndTakesOnlyItsOwnSeries() throws Exception {
    apply(stage("a", null, position(5)));
    assertThat(apply(deletion(position(4), position(6), "s")))
        .isEqualTo(new AppliedPositionMismatch(position(5)));
    assertThat(apply(deletion(position(5), position(6), "s"))).isEqualTo(new Applied(3));
    assertThat(apply(deletion(position(5), position(6), "s"))).as("once").isEqualTo(new Applied(4));
    assertThat(store.image().series(pattern("root.**"))).as("nobody else's").isEmpty();
    apply(stage("b", position(6), position(7)));
    apply(row(DEVICE, "s", 3, 30));
    apply(deletion(position(7), position(8), "s"));
    assertThat(store.image().series(pattern("root.**"))).hasSize(1);
    seal();
    reopen();
    assertThat(store.image().series(pattern("root.**"))).as("rows from here").hasSize(1);
    try (RegionView view = store.view()) {
      Hidden hidden = view.hidden(new SeriesKey(DEVICE, "s")).get(1);
      List<Boolean> hides =
          view.files().stream().map(file -> hidden.hides(file.end(), file.route())).toList();
      assertThat(hides)
          .as("both that came, not the one from here")
          .containsExactly(true, true, false);
    }
    UUID third = new UUID(7, 7);
    assertThat(ClientDeletions.firstAfter(store.image(), 0, third).orElseThrow().index())
        .isEqualTo(3);
    assertThat(ClientDeletions.firstAfter(store.image(), 3, third).orElseThrow().route())
        .as("keeps its route, also where others have written")
        .isEqualTo(Route.of(SOURCE.clusterId()));
    assertThat(ClientDeletions.firstAfter(store.image(), 0, SOURCE.clusterId()))
        .as("never back")
        .isEmpty();
  }

  @Test
  void clientsDeletionsAreFoundOneByOneAndShareNoEndWithAFile() throws Exception {
    apply(row("root.x.other", "s", 1, 10));
    apply(row(DEVICE, "s", 1, 10));
    apply(new DeleteData(pattern("root.x.d.s"), new TimeRange(0, 5)));
    apply(row("root.x.other", "s", 2, 10));
    apply(new DeleteSeries(pattern("root.x.d.s")));
    apply(new DeleteData(pattern("root.x.other.s"), new TimeRange(9, 9)));
    apply(row("root.x.third", "s", 2, 10));
    apply(row(DEVICE, "t", 2, 10));
    apply(new DeleteData(pattern("root.x.d.t"), new TimeRange(0, 5)));
    seal();
    List<Long> ends = store.durable().files().stream().map(SealedFile::end).toList();
    List<Long> deletions = new ArrayList<>();
    var next = ClientDeletions.firstAfter(store.image(), 0, new UUID(7, 7));
    while (next.isPresent()) {
      deletions.add(next.get().index());
      next = ClientDeletions.firstAfter(store.image(), next.get().index(), new UUID(7, 7));
    }
    assertThat(deletions).as("the first is covered by the second").containsExactly(5L, 6L, 9L);
    assertThat(ends).doesNotContainAnyElementsOf(deletions);
    assertThat(
            ClientDeletions.firstAfter(store.image(), 0, new UUID(7, 7)).orElseThrow().deletion())
        .isEqualTo(
            new Deletion(TimeRange.ALL, true, List.of(new Deletion.Device(DEVICE, List.of("s")))));
  }

  /** Fails with this bug: rows after the drop are accepted. */
  @Test
  void behindADropNothingComesInAndItIsKnownAfterARestart() throws Exception {
    apply(row(DEVICE, "s", 1, 10));
    assertThat(apply(new LogEntry.DropDatabase())).isEqualTo(new Applied(2));
    assertThat(store.image().series(pattern("root.**"))).isEmpty();
    assertThat(store.image().droppedIndex()).isEqualTo(2);
    seal();
    reopen();
    Refused refused =
        new Refused(StatusCode.DATABASE_NOT_EXIST, "The database of this region was dropped");
    assertThat(apply(row(DEVICE, "s", 2, 20))).isEqualTo(refused);
    assertThat(apply(new CreateSeries(List.of(series(DEVICE, "t", TSDataType.INT64)), true)))
        .isEqualTo(refused);
    long again = index + 1;
    assertThat(apply(new LogEntry.DropDatabase())).isEqualTo(new Applied(again));
    assertThat(store.image().droppedIndex()).isEqualTo(2);
    assertThat(store.image().files()).as("pipes may want it").hasSize(1);
    assertThat(
            ClientDeletions.firstAfter(store.image(), 0, new UUID(7, 7))
                .orElseThrow()
                .deletion()
                .series())
        .isTrue();
  }

  /** Logs of version 0.2.0 contain such entries, and a replica of that version applies them so. */
  @Test
  void loggedDeletionOfSeriesKeepsItsLimitedRange() throws Exception {
    apply(stage("a", null, position(5)));
    LoadDeletion entry = deletion(position(5), position(6), "s");

    apply(entry);

    assertThat(store.image().hidden().get(new SeriesKey(DEVICE, "s")))
        .extracting(Hidden::range)
        .containsExactly(entry.deletion().range())
        .doesNotContain(TimeRange.ALL);
  }

  @Test
  void removedSeriesLosesAllRoutesUnlessItsRangeIsLimited() {
    UUID relay = new UUID(8, 8);
    Route route = Route.of(SOURCE.clusterId(), relay);
    Hidden complete = new Hidden(TimeRange.ALL, 7, route, true);
    Hidden limited = new Hidden(new TimeRange(10, Long.MAX_VALUE), 7, route, true);

    assertThat(complete.hides(6, Route.of(relay))).isTrue();
    assertThat(complete.hides(8, Route.of(relay))).isFalse();
    assertThat(limited.hides(6, Route.of(relay))).isFalse();
    assertThat(limited.hides(6, route)).isTrue();
  }
}
