package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.ScanRequest;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.thrift.TException;

/**
 * A request to a region's leader. Each class computes its answer and encodes both for other nodes.
 * Finding the leader, time-outs and retries are the same for all.
 */
public interface RegionRequest<T> {
  /** Computes the answer at the leader, whose leadership has just been confirmed. */
  T answer(LedRegion leader) throws StatusException;

  /** Sends the request to another node that should lead. */
  Reply<T> ask(DataNodeService.Iface node, String region) throws TException;

  /** Restricts an answer to the series that are {@code allowed}. */
  default T of(T answer, Predicate<SeriesInfo> allowed) {
    return answer;
  }

  /**
   * Whether the answer uses the memory for queries. Others, such as repairs, must not take a lack
   * of that memory for unreadable data.
   */
  default boolean isQuery() {
    return false;
  }

  /** Whether it needs disk space, so that it is refused while the node is read-only. */
  default boolean writes() {
    return false;
  }

  /** Whether it concerns only a pipe, so that the region of a dropped database answers it too. */
  default boolean servesPipe() {
    return false;
  }

  /** The same request without expired rows, which {@code unexpired} removes from a scan. */
  default RegionRequest<T> unexpired(UnaryOperator<ScanRequest> unexpired) {
    return this;
  }

  /**
   * The answer of another node.
   *
   * @param value valid only when the status is a success
   */
  record Reply<T>(Status status, Supplier<T> value) {}
}
