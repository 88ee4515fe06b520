package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.iotdb.classic.ClassicReceiver;
import java.nio.ByteBuffer;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSyncIdentityInfo;
import org.apache.iotdb.service.rpc.thrift.TSyncTransportMetaInfo;

/** Answers the calls of IoTDB's classic sync tool so that it never discards a change. */
final class ClassicCalls {
  private final ClientConnection connection;
  private final CallGuard guard;
  private final ClassicReceiver receiver;

  ClassicCalls(ClientConnection connection, CallGuard guard) {
    this.connection = connection;
    this.guard = guard;
    this.receiver = new ClassicReceiver(connection.sender());
  }

  TSStatus handshake(TSyncIdentityInfo identity) {
    if (identity == null) {
      return Answers.of(StatusCode.PIPESERVER_ERROR, "the handshake is empty");
    }
    return guard.open(
        "handshake",
        () -> {
          receiver.handshake(identity);
          return Answers.success();
        },
        failure -> Answers.of(StatusCode.PIPESERVER_ERROR, failure.getMessage()));
  }

  TSStatus sendFile(TSyncTransportMetaInfo piece, ByteBuffer bytes) {
    return piece == null || bytes == null
        ? drop("sendFile without arguments")
        : successOrDrop(
            "sendFile", () -> receiver.sendFile(piece.fileName, piece.startIndex, bytes));
  }

  TSStatus sendPipeData(ByteBuffer message) {
    return message == null
        ? drop("sendPipeData without arguments")
        : successOrDrop("sendPipeData", () -> receiver.sendPipeData(message));
  }

  private TSStatus successOrDrop(String call, CallGuard.Action action) {
    return guard.open(
        call,
        () -> {
          action.run();
          return Answers.success();
        },
        failure -> drop(call + " of an IoTDB sender failed with status " + failure.getCode()));
  }

  /** The sender takes any status for success or for a change to skip, so none is sent. */
  private TSStatus drop(String reason) {
    connection.drop(reason);
    return Answers.of(StatusCode.PIPESERVER_ERROR, reason);
  }
}
