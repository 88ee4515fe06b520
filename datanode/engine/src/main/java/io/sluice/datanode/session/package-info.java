/**
 * The session API, through which every client protocol reaches the database. A protocol consists of
 * a parser and an adapter to this package, and contains no privilege checks, limits or metrics.
 *
 * <p>Nouns: {@link io.sluice.datanode.session.Sessions} (one per node; logs clients in), {@link
 * io.sluice.datanode.session.Session} (one logged-in client; executes SQL, and provides a {@link
 * io.sluice.datanode.session.SessionWriter} for points and a {@link
 * io.sluice.datanode.session.SessionSchema} for series, databases and templates), {@link
 * io.sluice.datanode.session.Cursor} (the rows of one query).
 *
 * <p>A write takes these steps: the session checks that its user still exists, validates the names,
 * checks the privileges, passes the points to their regions, and counts and logs what was rejected.
 * A query is registered for SHOW QUERIES, reserves memory and returns a cursor; each read of the
 * cursor runs within the query's timeout.
 *
 * <p>Invariants: a session belongs to one account and ends when that account is dropped, even if
 * the name is reused. Sessions and their open cursors are limited in number. A cursor reserves no
 * query memory between two reads. The bytes of a tablet are not copied.
 *
 * <p>Never imports Thrift, Netty or the types of any other wire protocol.
 */
package io.sluice.datanode.session;
