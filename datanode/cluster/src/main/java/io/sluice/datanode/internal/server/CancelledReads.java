package io.sluice.datanode.internal.server;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The reads that other nodes have cancelled recently. A cancellation can overtake its request.
 * Thread-safe.
 */
final class CancelledReads {
  private static final int REMEMBERED_MAX = 1_000;

  private final Set<Long> ids = ConcurrentHashMap.newKeySet();
  private final Deque<Long> oldestFirst = new ArrayDeque<>();

  synchronized void add(long id) {
    if (ids.add(id)) {
      oldestFirst.add(id);
    }
    if (oldestFirst.size() > REMEMBERED_MAX) {
      ids.remove(oldestFirst.remove());
    }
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
