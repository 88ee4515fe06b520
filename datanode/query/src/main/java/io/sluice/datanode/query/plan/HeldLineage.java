package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.CounterReadings;
import io.sluice.datanode.query.aggregate.HeldAggregate;
import io.sluice.datanode.query.aggregate.IntervalColumn;
import io.sluice.datanode.query.aggregate.PointLookup.Row;
import io.sluice.datanode.query.aggregate.Reach;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Says which windows of a held aggregate change with a point, for continuous queries. */
record HeldLineage(HeldStates states, HeldTerm term, HeldAggregate aggregate) {
  /** Returns one term for each series, beginning with those of the expressions. */
  Stream<Lineage.Term> terms() {
    List<HeldStates.Input> inputs = term.scan().inputs();
    return Stream.concat(inputs.stream().map(this::ofValue), inputs.stream().flatMap(this::ofGaps));
  }

  private Lineage.Term ofValue(HeldStates.Input input) {
    long ticksMax = isCounter() ? Long.MAX_VALUE : states.hold().ticksMax();
    var reach =
        new Reach(Reach.Shape.STEP, new NextPoint(this, input.series()), ticksMax, further());
    return new Lineage.Term(Set.of(input.series().key()), List.of(reach), Lineage.Role.HELD);
  }

  private Stream<Lineage.Term> ofGaps(HeldStates.Input input) {
    GapSeries.Of gaps = input.gaps();
    return Stream.of(
            gaps.qualities().map(one -> ofGap(one, Reach.Shape.STEP, input.series())),
            gaps.online().stream().map(one -> ofGap(one, Reach.Shape.STEP, one)),
            // A new last point makes the time since the previous one known.
            gaps.sequence().stream().map(one -> ofGap(one, Reach.Shape.LINE, one)),
            gaps.sequence().stream().map(one -> ofGap(one, Reach.Shape.STEP, one)))
        .flatMap(terms -> terms);
  }

  private Lineage.Term ofGap(
      SelectedSeries.Found series, Reach.Shape shape, SelectedSeries.Found endedBy) {
    var reach = new Reach(shape, new NextPoint(this, endedBy), Long.MAX_VALUE, further());
    return new Lineage.Term(Set.of(series.key()), List.of(reach), Lineage.Role.GAPS);
  }

  private Reach.Further further() {
    return isCounter() ? term.readings() : Reach.Further.NONE;
  }

  private boolean isCounter() {
    return aggregate.columns().contains(IntervalColumn.INCREASE);
  }

  /** Finds the point that ends the effect of a change. */
  private record NextPoint(HeldLineage of, SelectedSeries.Found series) implements Reach.Rows {
    @Override
    public Optional<Row> findRow(TimeRange times, boolean latest) throws StatusException {
      Optional<Row> point = LatestPoints.nearest(of.states.regions(), series, times, latest);
      if (latest || point.isEmpty() || !of.isCounter()) {
        return point;
      }
      // The step to the next known value changes too.
      Optional<Row> known =
          HeldLookup.of(of.term.scan(), of.term.value())
              .findRow(
                  new TimeRange(point.get().time(), times.last()),
                  /* latest= */ false,
                  CounterReadings::isReading);
      return Optional.of(new Row(known.orElse(point.get()).time() + 1, point.get().value()));
    }
  }
}
