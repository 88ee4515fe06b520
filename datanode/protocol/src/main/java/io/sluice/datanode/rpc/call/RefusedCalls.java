package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the calls of IoTDB's own pipes. Their senders drop data on some answers, so each call
 * gets an answer on which the sender keeps it.
 */
final class RefusedCalls {
  private static final String FOREIGN_PIPE =
      "This node accepts pipes only from a Sluice cluster, not from IoTDB";

  /** Where an operator looks for what happens to senders. */
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private final ClientConnection connection;
  private boolean foreignTold;

  RefusedCalls(ClientConnection connection) {
    this.connection = connection;
  }

  /** A sender of 1.0 or 1.1 gives up on 1108 before it has sent anything. */
  TSStatus handshake() {
    if (!foreignTold) {
      foreignTold = true;
      LOG.warn("refused {}: {}", connection.address(), FOREIGN_PIPE);
    }
    return Answers.of(StatusCode.PIPESERVER_ERROR, FOREIGN_PIPE);
  }

  /** Any status would count as success or as data to skip; a broken connection as neither. */
  TSStatus send() {
    connection.drop(FOREIGN_PIPE);
    return Answers.of(StatusCode.PIPESERVER_ERROR, FOREIGN_PIPE);
  }
}
