package io.sluice.datanode.range;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.SamplingWrites;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesKey;
import java.util.List;
import java.util.Set;

/** Stores what the node itself has observed about the series of MQTT messages. Thread-safe. */
public final class HeldSeriesStore {
  private final ClusterRegions regions;

  /** Creates a store over regions that hide nothing. */
  public HeldSeriesStore(ClusterRegions regions) {
    this.regions = regions;
  }

  public TimePrecision precision() {
    return regions.precision();
  }

  /** Prepares to record an outage of some series, which are given by their names or aliases. */
  public OutageMarks outageOf(Set<SeriesKey> names) throws StatusException {
    return new OutageMarks(regions, names);
  }

  /** Notes that a series is sent on change, unless it has another source of its sampling. */
  public void correctSampling(SeriesKey name) throws StatusException {
    Sampling onChange = Sampling.onChange(Sampling.SetBy.MQTT);
    SamplingWrites.store(
        regions,
        SelectedSeries.matching(regions, List.of(PathPattern.parse(name.path()))).stream()
            .filter(one -> one.series().sampling().setBy() == onChange.setBy())
            .filter(one -> one.key().equals(name) && onChange.replaces(one.series().sampling()))
            .map(one -> SamplingUpdate.of(name, onChange))
            .toList());
  }
}
