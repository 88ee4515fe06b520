package io.sluice.datanode.query.aggregate;

import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.tsfile.enums.TSDataType;

/**
 * An aggregate function of known types.
 *
 * @param type of the result
 * @param accumulators makes one for each group
 * @param ofNeighbours whether the result depends on which rows are adjacent, so that each series
 *     needs an accumulator of its own
 * @param reach empty if the result depends only on the rows of its group
 * @param steps present if the accumulators also accept rows of statistics
 */
public record Aggregation(
    TSDataType type,
    Supplier<Accumulator> accumulators,
    boolean ofNeighbours,
    Optional<Reach> reach,
    Optional<Steps> steps) {
  /** The arguments of such rows, and the rule by which regions must compute them. */
  public record Steps(List<Statistic> statistics, StepRule rule) {}

  public Aggregation(TSDataType type, Supplier<Accumulator> accumulators, boolean ofNeighbours) {
    this(type, accumulators, ofNeighbours, Optional.empty(), Optional.empty());
  }

  public Aggregation(TSDataType type, Supplier<Accumulator> accumulators) {
    this(type, accumulators, false);
  }
}
