package io.sluice.datanode.membership;

import io.sluice.common.rpc.Endpoint;
import org.apache.thrift.TException;

/** A ConfigNode answered that it does not lead. The call had no effect. */
final class NotLeaderException extends TException {
  private final transient Endpoint leader;

  NotLeaderException(Endpoint leader) {
    super("not the leader");
    this.leader = leader;
  }

  /** The leader that it names, null for none. */
  Endpoint leader() {
    return leader;
  }
}
