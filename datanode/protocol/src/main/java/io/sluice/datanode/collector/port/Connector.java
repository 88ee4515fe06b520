package io.sluice.datanode.collector.port;

import io.sluice.common.config.Settings;
import io.sluice.datanode.collector.config.ServerAccess;
import java.io.IOException;

/** Opens sessions. The package sluice-opcua provides it as a service. Thread-safe. */
public interface Connector {
  /**
   * Connects to a server.
   *
   * @param node has the password file and the client certificate
   * @param ticket of a session that is resumed if it still exists; empty for none
   */
  ServerSession connect(ServerAccess server, Settings node, String ticket) throws IOException;
}
