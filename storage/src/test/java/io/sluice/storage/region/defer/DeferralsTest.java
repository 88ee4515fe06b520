package io.sluice.storage.region.defer;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.entry.DeferralFields;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeferralsTest {
  private static final List<PriorityClass> ALL = List.of(PriorityClass.ALL);

  private Deferrals deferrals = Deferrals.NONE;
  private long index = 1_000;

  @Test
  void thePositionStaysBeforeAGapUntilItsLastSliceHasArrived() {
    apply(new Deferral.Defer(10, 10, 10, ALL, false));
    long first = slice(10, 500);
    long last = finish();

    assertThat(deferrals.completeTo(first - 1)).isEqualTo(10);
    assertThat(deferrals.completeTo(first)).isEqualTo(500);
    assertThat(deferrals.completeTo(last)).isEqualTo(last);
  }

  @Test
  void aReceiverThatNeedsForgottenSlicesGetsThemFromAnEarlierOneAsRepeats() {
    apply(new Deferral.Defer(0, 0, 0, ALL, false));
    for (long start = 0; start < 900; start++) {
      slice(start, start + 1);
    }
    long position = index - 400;
    assertThat(newest().slices()).hasSizeLessThanOrEqualTo(32);
    assertThat(newest().hasForgotten(position)).isTrue();
    assertThat(newest().hasForgotten(index - 10)).isFalse();

    apply(new Deferral.Defer(position, position, position, List.of(), false));

    assertThat(newest().hasForgotten(position)).isFalse();
    assertThat(newest().doneTo(Long.MAX_VALUE)).isLessThanOrEqualTo(500);
    assertThat(newest().repeatedTo()).isGreaterThanOrEqualTo(500);
  }

  @Test
  void aGapKeepsItsSlicesUntilTheReceiverHasConfirmedTheLastOne() {
    apply(new Deferral.Defer(10, 10, 10, ALL, false));
    long confirmed = slice(10, 500);
    slice(500, 900);
    long last = finish();

    apply(new Deferral.Defer(last, last, confirmed, ALL, false));
    assertThat(deferrals.completeTo(confirmed)).isEqualTo(500);
    assertThat(deferrals.gaps()).noneMatch(gap -> gap.hasForgotten(confirmed));

    apply(new Deferral.Defer(last, last, last, ALL, false));
    assertThat(deferrals.gaps().getFirst().slices()).hasSize(1);
  }

  @Test
  void aDeferralWithoutUnconfirmedChangesetsHasTheBytesOfFeatureLevel4() throws Exception {
    LogEntry entry = new LogEntry.ChangeDeferrals(7, new Deferral.Defer(3, 4, 3, List.of(), true));
    byte[] bytes = LogEntryBytes.encode(entry);

    assertThat(HexFormat.of().formatHex(bytes))
        .endsWith(
            "0000000000000007"
                + "01"
                + "0000000000000003"
                + "0000000000000004"
                + "00000000"
                + "01");
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  @Test
  void streamedRowsEndWhereAGapOrASliceBegins() {
    apply(new Deferral.Defer(10, 10, 5, ALL, false));
    long first = slice(10, 500);

    assertThat(deferrals.rowsEndAfter(5)).isEqualTo(10);
    assertThat(deferrals.rowsEndAfter(10)).isEqualTo(first - 1);
  }

  @Test
  void manyOutagesTakeBoundedSpaceAndUncoverNoRange() {
    List<Long> starts = new ArrayList<>();
    for (int outage = 0; outage < 300; outage++) {
      index += 10;
      starts.add(index);
      index += 10;
      long start = starts.get(outage);
      apply(new Deferral.Defer(start, start, start, ALL, false));
      if (outage < 100) {
        finish();
      }
    }

    assertThat(deferrals.gaps()).hasSizeLessThanOrEqualTo(Deferrals.UNFINISHED_MAX + 16);
    assertThat(starts)
        .allMatch(start -> deferrals.gaps().stream().anyMatch(gap -> gap.takes(start, start + 10)));
  }

  @Test
  void everyChangeAndTheStateAreReadAsTheyWereWritten() throws Exception {
    Route route = Route.of(new UUID(1, 2));
    var urgent =
        new PriorityClass(
            List.of(PathPattern.parse("root.**.trip")), 0, new TimeRange(7, Long.MAX_VALUE));
    var place = new Slice.Place(new SeriesKey("root.a.d", "trip"), -5);
    var slice =
        new Slice(
            0,
            index + 1,
            3,
            new Slice.FileRange(2, 7, route),
            Slice.Place.FIRST,
            Optional.of(place));
    for (Deferral change :
        List.of(
            new Deferral.Defer(
                3, 4, 2, List.of(urgent, PriorityClass.bulk(urgent.priorities())), true),
            new Deferral.AddSlice(index + 1, urgent, slice),
            new Deferral.SetSequel(9, route, true),
            new Deferral.DeferHistory(9),
            new Deferral.Divide(7, PriorityClass.ALL, PathPattern.parse("root.`a.b`.**")),
            new Deferral.Resume())) {
      LogEntry entry = new LogEntry.ChangeDeferrals(7, change);
      assertThat(LogEntryBytes.decode(ByteBuffer.wrap(LogEntryBytes.encode(entry))))
          .isEqualTo(entry);
      apply(change);
    }
    var bytes = new ByteArrayOutputStream();
    DeferralFields.write(new DataOutputStream(bytes), deferrals, true);

    assertThat(deferrals.gaps().get(0).slices()).hasSize(1);
    assertThat(DeferralFields.read(ByteBuffer.wrap(bytes.toByteArray()), true))
        .isEqualTo(deferrals);
  }

  private void apply(Deferral change) {
    deferrals = deferrals.with(++index, change, step -> true);
  }

  private Gap newest() {
    return deferrals.gaps().get(deferrals.gaps().size() - 1);
  }

  private long finish() {
    return slice(newest().upTo(), newest().upTo());
  }

  private long slice(long start, long end) {
    Gap gap = newest();
    var file = new Slice.FileRange(start, end, Route.HERE);
    apply(
        new Deferral.AddSlice(
            gap.id(),
            gap.series(),
            new Slice(
                0, gap.lastIndex(), gap.doneTo(index), file, Slice.Place.FIRST, Optional.empty())));
    return index;
  }
}
