package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.held.HeldValue;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.Hold;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reads what is known about series at the start of a range. */
record HeldStates(ClusterRegions regions, GapSeries gaps, Hold hold) {
  /** A series, and those that record its gaps. */
  record Input(SelectedSeries.Found series, GapSeries.Of gaps) {}

  /** Returns a new state for each input, as of just before a time. */
  List<HeldValue> before(long time, List<Input> inputs) throws StatusException {
    gaps.readHorizons(inputs.stream().map(Input::gaps).toList());
    Map<SeriesKey, PointLookup.Row> values = latest(inputs.stream().map(Input::series), time);
    // These are read later, so that they include the quality of a value that has just arrived.
    Map<SeriesKey, PointLookup.Row> marks =
        latest(inputs.stream().flatMap(one -> one.gaps().scanned()), time);
    List<HeldValue> states = new ArrayList<>();
    for (Input input : inputs) {
      List<SelectedSeries.Found> online = input.gaps().online();
      var state =
          new HeldValue(
              Math.min(hold.now(), gaps.horizonOf(input.gaps())), ticksMax(input), online.size());
      state.endAt(gaps.endsOf(input.gaps()));
      PointLookup.Row value = values.get(input.series().key());
      if (value != null) {
        state.takeValue(value.time(), value.value(), 0);
        for (SelectedSeries.Found quality : input.gaps().qualities().toList()) {
          takeQualities(state, quality, value.time(), marks.get(quality.key()));
        }
      }
      for (int source = 0; source < online.size(); source++) {
        PointLookup.Row mark = marks.get(online.get(source).key());
        state.takeOnline(source, mark == null || mark.value().getBoolean(0));
      }
      states.add(state);
    }
    return states;
  }

  /** Returns how long a value of an input lasts at most. */
  long ticksMax(Input input) {
    return hold.ticksMax(input.series().series().sampling(), regions.precision());
  }

  private Map<SeriesKey, PointLookup.Row> latest(Stream<SelectedSeries.Found> series, long time)
      throws StatusException {
    return LatestPoints.of(regions, series.toList(), TimeRange.before(time));
  }

  /** Applies the qualities from the time of a value to the last one, which may be null. */
  private void takeQualities(
      HeldValue state, SelectedSeries.Found quality, long from, PointLookup.Row last)
      throws StatusException {
    if (last == null || last.time() < from) {
      return;
    }
    double latest = last.value().getDouble(0);
    state.takeQuality(last.time(), latest);
    if (last.time() == from || Quality.isUnknown(latest)) {
      return;
    }
    var plan = new ScanPlan(regions);
    plan.place(quality);
    try (RowBlocks rows = plan.open(new TimeRange(from, last.time()), /* descending= */ false, 0)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          state.takeQuality(block.getTimeByIndex(row), block.getColumn(0).getDouble(row));
        }
      }
    }
  }
}
