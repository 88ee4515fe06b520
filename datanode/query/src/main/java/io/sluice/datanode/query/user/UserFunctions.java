package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusException;
import java.util.Optional;
import org.apache.iotdb.udf.api.UDTF;

/** Finds functions of users. Thread-safe. */
@FunctionalInterface
public interface UserFunctions {

  /**
   * A new instance for one column of one query; empty when no function has that name.
   *
   * @param name in any case
   * @throws StatusException when its class is not on this node
   */
  Optional<UDTF> named(String name) throws StatusException;

  /** The limit for rows in windows of all queries. */
  default WindowRows windowRows() {
    return new WindowRows(Long.MAX_VALUE);
  }
}
