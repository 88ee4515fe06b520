package io.sluice.datanode.mqtt;

import io.sluice.common.collect.LastUsed;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The MQTT sessions of this node's clients, in memory only. A session has at most one connection.
 * Event loop only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A connection never finishes exceptionally.
final class ClientSessions {
  private static final int PERSISTENT_SESSIONS_MAX = 10_000;

  private final Redeliveries redeliveries;
  private final Map<Id, MqttConnection> connected = new HashMap<>();
  private final Map<Id, Redeliveries.Scope> persistent = new LastUsed<>(PERSISTENT_SESSIONS_MAX);

  /** Includes the user, so that one user cannot disconnect the clients of another. */
  record Id(String user, String clientId) {}

  ClientSessions(Redeliveries redeliveries) {
    this.redeliveries = redeliveries;
  }

  /**
   * Gives a session to a new connection and closes the previous one.
   *
   * @param resume whether to continue an existing session
   * @param keep whether the session outlives the connection
   * @param start receives the session and whether it was resumed. It runs after the messages of the
   *     previous connection are written, which keeps the client's messages in order.
   */
  void attach(
      Id id,
      boolean resume,
      boolean keep,
      MqttConnection connection,
      BiConsumer<Redeliveries.Scope, Boolean> start) {
    Redeliveries.Scope existing = persistent.remove(id);
    boolean resumed = resume && existing != null;
    Redeliveries.Scope scope = resumed ? existing : redeliveries.newScope();
    if (keep) {
      persistent.put(id, scope);
    }
    MqttConnection previous = connected.put(id, connection);
    connection.finished.thenRun(() -> connected.remove(id, connection));
    if (previous == null) {
      start.accept(scope, resumed);
    } else {
      previous.fail(Fault.TAKEN_OVER, "another connection uses the same client ID");
      previous.finished.thenRun(() -> start.accept(scope, resumed));
    }
  }
}
