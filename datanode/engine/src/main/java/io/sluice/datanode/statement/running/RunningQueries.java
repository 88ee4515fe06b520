package io.sluice.datanode.statement.running;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The open queries of this node's clients, including those between two fetches. Thread-safe. */
public final class RunningQueries {
  /** The number in an id starts again after this many. */
  private static final int NUMBERS = 100_000;

  private static final DateTimeFormatter ID_TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd_HHmmss").withZone(ZoneOffset.UTC);

  private final int nodeId;
  private final WallClock clock;
  private final AtomicInteger numbers = new AtomicInteger();
  private final Map<String, RunningQuery> byId = new ConcurrentHashMap<>();

  public RunningQueries(int nodeId, WallClock clock) {
    this.nodeId = nodeId;
    this.clock = clock;
  }

  int nodeId() {
    return nodeId;
  }

  /**
   * Registers a call that may be a query. It gets an id and is listed once it reads a region's
   * rows.
   *
   * @param statement supplies the text once the query is listed
   * @param beganMs on {@code since}
   */
  public RunningQuery begin(Supplier<String> statement, MonotonicClock since, long beganMs) {
    return new RunningQuery(this, statement, since, beganMs);
  }

  RunningQuery.Listing add(RunningQuery query, String statement) {
    long nowMs = clock.nowMs();
    int number = Math.floorMod(numbers.getAndIncrement(), NUMBERS);
    String id = "%s_%05d_%d".formatted(ID_TIME.format(Instant.ofEpochMilli(nowMs)), number, nodeId);
    byId.put(id, query);
    return new RunningQuery.Listing(id, nowMs, statement);
  }

  void remove(String id) {
    byId.remove(id);
  }

  /** The oldest first. */
  List<RunningQuery> list() {
    return byId.values().stream()
        .filter(query -> query.listing() != null)
        .sorted(
            Comparator.comparingLong((RunningQuery query) -> query.listing().startedAtMs())
                .thenComparing(query -> query.listing().id()))
        .toList();
  }

  /**
   * Ends a query at its next block of rows, with an error for its client.
   *
   * @throws StatusException 714 when there is none
   */
  void kill(String id) throws StatusException {
    RunningQuery query = byId.remove(id);
    if (query != null) {
      query.kill();
      return;
    }
    String node = id.substring(id.lastIndexOf('_') + 1);
    boolean elsewhere = id.indexOf('_') > 0 && !node.equals(Integer.toString(nodeId));
    throw new StatusException(
        StatusCode.NO_SUCH_QUERY,
        elsewhere
            ? "No such query on DataNode %d. Connect to DataNode %s to kill its queries."
                .formatted(nodeId, node)
            : "No such query");
  }

  void killAll() {
    for (String id : List.copyOf(byId.keySet())) {
      RunningQuery query = byId.remove(id);
      if (query != null) {
        query.kill();
      }
    }
  }
}
