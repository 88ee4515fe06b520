package io.sluice.tools.storm.cluster;

import java.util.HashMap;
import java.util.Map;
import org.apache.iotdb.rpc.IoTDBConnectionException;

/** One session with each DataNode, opened on first use. Not thread-safe. */
public final class SessionCache {
  private final Deployment deployment;
  private final Map<NodeName, StormClient> clients = new HashMap<>();

  public SessionCache(Deployment deployment) {
    this.deployment = deployment;
  }

  /** Returns the session with a DataNode. */
  public StormClient at(NodeName dataNode) throws IoTDBConnectionException {
    StormClient client = clients.get(dataNode);
    if (client == null) {
      client = StormClient.at(deployment.node(dataNode).clientAddress());
      clients.put(dataNode, client);
    }
    return client;
  }

  /** Closes all sessions, so that the next requests open new ones. */
  public void closeAll() {
    for (StormClient client : clients.values()) {
      try {
        client.close();
      } catch (IoTDBConnectionException e) {
        // The node was killed. The library has closed the socket.
      }
    }
    clients.clear();
  }
}
