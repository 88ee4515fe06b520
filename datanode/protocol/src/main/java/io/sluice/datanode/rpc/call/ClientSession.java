package io.sluice.datanode.rpc.call;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The session of one connection, with the ids by which Thrift clients refer to it and to its
 * statements and cursors. Used by one call at a time; {@link #current} may be read by other
 * threads.
 */
final class ClientSession {
  /** Ended queries that are remembered, so that a further fetch is told so. */
  private static final int ENDED_QUERIES_MAX = 256;

  private final LongSupplier ids;
  private final Map<Long, Query> queries = new HashMap<>();
  private final LinkedHashSet<Long> ended = new LinkedHashSet<>();
  private volatile Session current;
  private long id;
  private long lastStatementId;
  private long lastQueryId;
  private boolean knowsAllTypes;

  /** The cursor whose rows are in the reply that is being sent; null for other replies. */
  private Cursor delivering;

  /** The memory of the reply that is being made; null if that has no rows. */
  private Reservation replyMemory;

  private record Query(long statementId, Cursor cursor) {}

  ClientSession(LongSupplier ids) {
    this.ids = ids;
  }

  /**
   * Takes over a new session. The previous one must have been closed.
   *
   * @param knowsAllTypes false for clients of 1.x, which know BOOLEAN to TEXT only
   */
  void open(Session session, boolean knowsAllTypes) {
    this.id = ids.getAsLong();
    this.knowsAllTypes = knowsAllTypes;
    this.current = session;
  }

  /** Returns the session, or null if the client is not logged in. */
  Session current() {
    return current;
  }

  /** Whether calls under this id are this connection's own. */
  boolean is(long sessionId) {
    return current != null && sessionId == id;
  }

  long id() {
    return id;
  }

  boolean knowsAllTypes() {
    return knowsAllTypes;
  }

  long newStatementId() {
    return ++lastStatementId;
  }

  /** Returns the query id for a new cursor. */
  long register(long statementId, Cursor cursor) {
    queries.values().removeIf(query -> query.cursor().isClosed());
    queries.put(++lastQueryId, new Query(statementId, cursor));
    return lastQueryId;
  }

  /**
   * Returns an open cursor.
   *
   * @throws StatusException 714 if there is none with this id
   */
  Cursor cursor(long queryId) throws StatusException {
    Query query = queries.get(queryId);
    if (query == null || query.cursor().isClosed()) {
      throw new StatusException(
          StatusCode.NO_SUCH_QUERY,
          ("Query %d is not open: it was closed or was idle for too long. Execute the"
                  + " statement again.")
              .formatted(queryId));
    }
    return query.cursor();
  }

  /** Returns an empty reply, whose memory stays reserved until {@link #endReply}. */
  ReplyBlocks beginReply(Cursor cursor, int fetchRows) {
    replyMemory = cursor.reserveReply();
    return new ReplyBlocks(fetchRows, replyMemory);
  }

  /** The reply has been copied into its frame. */
  void endReply() {
    if (replyMemory != null) {
      replyMemory.close();
      replyMemory = null;
    }
  }

  /** Reads the next rows of a query into a reply and returns whether more remain. */
  boolean read(long queryId, ReplyBlocks reply) throws StatusException {
    Cursor cursor = cursor(queryId);
    if (cursor.read(reply)) {
      cursor.beginDelivery();
      delivering = cursor;
      return true;
    }
    queries.remove(queryId);
    if (ended.size() == ENDED_QUERIES_MAX) {
      ended.remove(ended.iterator().next());
    }
    ended.add(queryId);
    return false;
  }

  /** The last call's answer has arrived: the time its query is left alone begins now. */
  void replyTaken(long atMs) {
    if (delivering != null) {
      delivering.endDelivery(atMs);
      delivering = null;
    }
  }

  /** Older clients ask for more until there is none. */
  boolean hasEnded(long queryId) {
    return ended.contains(queryId);
  }

  void closeQuery(long queryId) {
    Query query = queries.remove(queryId);
    if (query != null) {
      query.cursor().close();
    }
  }

  /** Closes a query whose rows did not reach the client, so that a further fetch fails. */
  void abort(long queryId) {
    closeQuery(queryId);
    ended.remove(queryId);
  }

  void closeStatement(long statementId) {
    for (Query query : queries.values()) {
      if (query.statementId() == statementId) {
        query.cursor().close();
      }
    }
    queries.values().removeIf(query -> query.cursor().isClosed());
  }

  /** Logs out; further calls are refused. */
  void close() {
    Session closing = current;
    current = null;
    delivering = null;
    queries.clear();
    ended.clear();
    if (closing != null) {
      closing.close();
    }
  }
}
