package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** A function over the rows of a group, before its types are known. */
@FunctionalInterface
public interface AggregateFunction {
  /**
   * @param types of the arguments
   * @throws StatusException when it takes no such arguments
   */
  Aggregation of(List<TSDataType> types, Attributes attributes) throws StatusException;

  /**
   * The same for one series of a query.
   *
   * @param lookup reads the first argument outside of a group; null if that is impossible
   */
  default Aggregation of(List<TSDataType> types, Attributes attributes, PointLookup lookup)
      throws StatusException {
    return of(types, attributes);
  }

  /** Returns this function for a series whose last value is known only before a time. */
  default AggregateFunction knownBefore(long time) {
    return this;
  }

  /** Returns whether the result includes what happens between rows. */
  default boolean coversTime() {
    return false;
  }
}
