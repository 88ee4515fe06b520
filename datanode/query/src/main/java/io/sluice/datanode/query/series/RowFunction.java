package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** A function of one or several series, before they are known. */
@FunctionalInterface
public interface RowFunction {
  /**
   * @param types of the series
   * @throws StatusException when it takes no such series or attributes
   */
  RowTransform of(List<TSDataType> types, Attributes attributes) throws StatusException;

  static RowFunction ofOne(SeriesFunction function) {
    return (types, attributes) -> {
      Arguments.require(1, types, attributes);
      return new OfOneSeries(function.of(types.get(0), attributes));
    };
  }
}
