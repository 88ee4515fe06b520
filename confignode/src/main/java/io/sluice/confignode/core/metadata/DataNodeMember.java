package io.sluice.confignode.core.metadata;

import io.sluice.common.config.HostPort;
import java.util.List;

/**
 * A registered DataNode.
 *
 * @param id counts up over both kinds of nodes
 * @param client where clients and senders connect
 * @param internal where its internal Thrift service listens
 * @param regionRaft where the Raft server of its regions listens
 */
public record DataNodeMember(int id, HostPort client, HostPort internal, HostPort regionRaft) {
  /** Returns whether the two nodes cannot both run. */
  public boolean sharesAddressWith(DataNodeMember other) {
    // Nodes on different hosts may all listen on, or advertise, the wildcard address.
    boolean wildcard = List.of("0.0.0.0", "::").contains(client.host());
    return (other.client.equals(client) && !wildcard)
        || other.internal.equals(internal)
        || other.regionRaft.equals(regionRaft);
  }

  /** Returns this node for the time until it registers its new addresses. */
  public DataNodeMember withUnknownHost() {
    return new DataNodeMember(
        id, client.withUnknownHost(), internal.withUnknownHost(), regionRaft.withUnknownHost());
  }
}
