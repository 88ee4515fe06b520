package io.sluice.datanode.query.aggregate;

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
 */
public record Aggregation(
    TSDataType type,
    Supplier<Accumulator> accumulators,
    boolean ofNeighbours,
    Optional<Reach> reach) {
  public Aggregation(TSDataType type, Supplier<Accumulator> accumulators, boolean ofNeighbours) {
    this(type, accumulators, ofNeighbours, Optional.empty());
  }

  public Aggregation(TSDataType type, Supplier<Accumulator> accumulators) {
    this(type, accumulators, false);
  }
}
