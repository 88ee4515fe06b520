package io.sluice.datanode.pipe;

import io.sluice.common.config.HostPort;
import io.sluice.sync.sender.config.SinkTarget;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/** Finds out which cluster receives at an address. Thread-safe. */
public interface SinkProbe {
  /** Returns the cluster that last accepted a pipe of this DataNode through a sink's address. */
  Optional<UUID> lastClusterAt(HostPort sink);

  /**
   * Connects to the address and returns the cluster that answers. Sends no credentials.
   *
   * @throws IOException if nothing answers or the connection is rejected
   */
  UUID clusterAt(SinkTarget target) throws IOException;

  /** Returns whether IoTDB answers at the address within a few seconds. Sends no credentials. */
  boolean isIotdb(SinkTarget target);

  /** Returns the trust store of the cloud that this node has joined under a name, if it has. */
  Optional<String> joinedTrustStore(String name);
}
