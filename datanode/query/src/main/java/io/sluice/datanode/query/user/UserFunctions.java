package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusException;
import java.util.Optional;
import org.apache.iotdb.udf.api.UDF;

/** Finds functions of users by their names, in any case. Thread-safe. */
public interface UserFunctions {
  /**
   * A {@code UDTF} or a {@code UDAF}, for one call in one query.
   *
   * @param olderTypes whether it was written before DATE, TIMESTAMP, STRING and BLOB existed
   */
  record Instance(UDF function, boolean olderTypes) {}

  /**
   * A new instance; empty when no function has that name.
   *
   * @throws StatusException when its class is not on this node
   */
  Optional<Instance> named(String name) throws StatusException;

  /**
   * Whether the name is that of an aggregate function.
   *
   * @throws StatusException when its class is not on this node
   */
  boolean isAggregate(String name) throws StatusException;

  /** Returns whether a function of this name is registered, even if its class is missing. */
  boolean exists(String name);
}
