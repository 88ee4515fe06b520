package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import org.apache.tsfile.enums.TSDataType;

/** A function of a series, before its series is known. */
@FunctionalInterface
public interface SeriesFunction {
  /**
   * @param type of the series
   * @throws StatusException when it takes no such series or attributes
   */
  SeriesTransform of(TSDataType type, Attributes attributes) throws StatusException;
}
