package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.storage.read.QueryMemory;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The one session of a connection: who is logged in, how its client reads times and types, and the
 * queries it has open. Used by one call at a time; {@link #loggedIn}, {@link #oldestQueryUseMs} and
 * {@link #oldestHeldUseMs} may be read by other threads.
 */
final class ClientSession {
  /** Queries one session may have open; a client library has one per statement. */
  static final int OPEN_QUERIES_MAX = 64;

  /** Ended queries that are remembered, so that a further fetch is told so. */
  private static final int ENDED_QUERIES_MAX = 256;

  private final ClientPlaces places;
  private final LongSupplier ids;
  private final MonotonicClock clock;
  private final QueryMemory.Share memory;
  private final Map<Long, OpenQuery> queries = new HashMap<>();
  private final LinkedHashSet<Long> ended = new LinkedHashSet<>();
  private volatile boolean loggedIn;
  private volatile long oldestQueryUseMs = Long.MAX_VALUE;
  private volatile long oldestHeldUseMs = Long.MAX_VALUE;
  private long id;
  private long lastStatementId;
  private long lastQueryId;
  private String user = "";
  private ZoneId zone = ZoneOffset.UTC;
  private boolean knowsAllTypes;

  /** What the call being answered reads; null for others. */
  private OpenQuery inUse;

  /**
   * @param memory of the call being answered
   */
  ClientSession(
      ClientPlaces places, LongSupplier ids, MonotonicClock clock, QueryMemory.Share memory) {
    this.places = places;
    this.ids = ids;
    this.clock = clock;
    this.memory = memory;
  }

  /**
   * Starts anew; what an earlier session of this connection had open is closed.
   *
   * @param user who has logged in
   * @param knowsAllTypes false for clients of 1.x, which know BOOLEAN to TEXT only
   * @throws StatusException when as many clients are logged in as may be
   */
  void open(String user, ZoneId zone, boolean knowsAllTypes) throws StatusException {
    close();
    places.take();
    this.user = user;
    this.id = ids.getAsLong();
    this.zone = zone;
    this.knowsAllTypes = knowsAllTypes;
    this.loggedIn = true;
  }

  boolean loggedIn() {
    return loggedIn;
  }

  /** Whether calls under this id are this connection's own. */
  boolean is(long sessionId) {
    return loggedIn && sessionId == id;
  }

  long id() {
    return id;
  }

  String user() {
    return user;
  }

  StatementContext context() {
    return new StatementContext(user, zone, memory);
  }

  /** What the call being answered takes for its query. */
  QueryMemory.Share memory() {
    return memory;
  }

  ZoneId zone() {
    return zone;
  }

  void zone(ZoneId newZone) {
    zone = newZone;
  }

  boolean knowsAllTypes() {
    return knowsAllTypes;
  }

  long newStatementId() {
    return ++lastStatementId;
  }

  boolean full() {
    return queries.size() >= OPEN_QUERIES_MAX;
  }

  /** Keeps a query for fetches; the session closes it. */
  void keep(OpenQuery query) {
    queries.put(query.id(), query);
    use(query);
  }

  private void use(OpenQuery query) {
    inUse = query;
    used(query, clock.nowMs());
  }

  private void used(OpenQuery query, long atMs) {
    query.used(atMs);
    noteOldest();
  }

  /** The last call's answer has arrived: the time its query is left alone begins now. */
  void replyTaken(long atMs) {
    if (inUse != null) {
      used(inUse, atMs);
      inUse = null;
    }
  }

  long newQueryId() {
    return ++lastQueryId;
  }

  /** Null when there is none (any more). */
  OpenQuery query(long queryId) {
    OpenQuery query = queries.get(queryId);
    if (query != null) {
      use(query);
    }
    return query;
  }

  void closeQuery(long queryId) {
    OpenQuery query = queries.remove(queryId);
    if (query != null) {
      query.close();
    }
    noteOldest();
  }

  /** The client has got all rows of a query, which is closed. */
  void ended(long queryId) {
    closeQuery(queryId);
    if (ended.size() == ENDED_QUERIES_MAX) {
      ended.remove(ended.iterator().next());
    }
    ended.add(queryId);
  }

  /** Older clients ask for more until there is none. */
  boolean hasEnded(long queryId) {
    return ended.contains(queryId);
  }

  void closeStatement(long statementId) {
    closeWhere(query -> query.statementId() == statementId);
  }

  /** When the query longest left alone was last used; Long.MAX_VALUE without any. */
  long oldestQueryUseMs() {
    return oldestQueryUseMs;
  }

  /** The same of the queries that are not paused. */
  long oldestHeldUseMs() {
    return oldestHeldUseMs;
  }

  void pauseQueriesUnusedSince(long limitMs) {
    queries.values().stream().filter(query -> query.usedMs() < limitMs).forEach(OpenQuery::pause);
    noteOldest();
  }

  /** The one that is being answered is in use. */
  void closeQueriesUnusedSince(long limitMs) {
    if (oldestQueryUseMs < limitMs) {
      closeWhere(query -> query.usedMs() < limitMs && query != inUse);
    }
  }

  /** Logs out; further calls are refused. */
  void close() {
    if (loggedIn) {
      places.giveBack();
    }
    loggedIn = false;
    ended.clear();
    closeWhere(query -> true);
  }

  private void closeWhere(java.util.function.Predicate<OpenQuery> which) {
    List<OpenQuery> closing = queries.values().stream().filter(which).toList();
    closing.forEach(
        query -> {
          queries.remove(query.id());
          query.close();
        });
    noteOldest();
  }

  private void noteOldest() {
    oldestQueryUseMs = oldest(queries.values().stream());
    oldestHeldUseMs = oldest(queries.values().stream().filter(query -> !query.paused()));
  }

  private static long oldest(Stream<OpenQuery> queries) {
    return queries.mapToLong(OpenQuery::usedMs).min().orElse(Long.MAX_VALUE);
  }
}
