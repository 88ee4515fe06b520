package io.sluice.datanode.internal.server;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * The reads that other nodes have cancelled recently. A cancellation can overtake its request.
 * Thread-safe.
 */
final class CancelledReads {
  private static final int REMEMBERED_MAX = 1_000;

  private final Set<Long> ids =
      Collections.synchronizedSet(Collections.newSetFromMap(new LastUsed<>(REMEMBERED_MAX)));

  void add(long id) {
    ids.add(id);
  }

  Cancellation of(long id) {
    return new Cancellation(
        () ->
            ids.contains(id)
                ? Optional.of(
                    new StatusException(
                        StatusCode.QUERY_WAS_KILLED, "The query has been cancelled."))
                : Optional.empty());
  }
}
