package io.sluice.datanode.collector.port;

import io.sluice.datanode.collector.core.Notification;
import io.sluice.datanode.collector.core.Subscription;
import java.util.List;
import java.util.Optional;

/**
 * A session on one connection, with at most one subscription. It never reconnects, and it cannot
 * write to the server. Only {@link #addressSpace} and {@link #close} are thread-safe.
 */
public interface ServerSession extends AutoCloseable {

  /** The state of the server, and the time by its clock. */
  record Status(Subscription.Host host, long time) {}

  /** A new subscription, and the timeout of its session, which is 0 if unknown. */
  record Created(long id, Subscription.Timing timing, long sessionTimeout) {}

  /** A monitored item to create. A deadband of 0 reports every change. */
  record Request(int handle, String nodeId, long sampling, long queueSize, double deadband) {}

  /** The answer to a {@link Request}. The refusal is null if the item exists. */
  record Grant(long id, long sampling, long queueSize, String refusal) {}

  /** Returns whether this continues the session of a ticket. */
  boolean isResumed();

  /** Returns the secret with which one later connection can resume this session. */
  String ticket();

  /** Returns the fingerprint of the server's certificate; empty if it has none. */
  String serverCertificate();

  AddressSpace addressSpace();

  Status status() throws ServerException;

  /** An array counts as one of the values of a message. */
  Created subscribe(Subscription.Timing wanted, int valuesPerMessage) throws ServerException;

  /** Returns the timing that applies afterwards. */
  Subscription.Timing modify(
      Subscription subscription, Subscription.Timing wanted, int valuesPerMessage)
      throws ServerException;

  /** Takes a subscription from another session. Returns false if the server refuses. */
  boolean transfer(long subscription) throws ServerException;

  List<Grant> monitor(long subscription, List<Request> requests) throws ServerException;

  void unmonitor(long subscription, List<Long> itemIds) throws ServerException;

  /**
   * Acknowledges messages, and lets the server replace those that {@link #receive} has returned.
   */
  void request(long subscription, List<Long> acknowledged);

  Optional<Notification> receive(long subscription, long timeoutMs) throws ServerException;

  /** Returns an unacknowledged message, if the server still has it. */
  Optional<Notification> republish(long subscription, long number) throws ServerException;

  /**
   * Deletes the session of the ticket if it has another login, as far as possible. It would occupy
   * the server until it expires.
   */
  void endPredecessor();

  /** Deletes the session and its subscription on the server, as far as possible. */
  void end();

  /** Closes the connection. The server keeps the session, and queues its values. */
  @Override
  void close();
}
