package io.sluice.datanode.rpc.call;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Function;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.protocol.TProtocol;

/**
 * The call that brings one row, read and answered here instead of by Thrift's processor, which
 * would keep a thread until the row is on disk.
 */
final class RowCall {
  private static final String NAME = "insertRecord";

  /** Of an answer without a text. */
  private static final int REPLY_BYTES_FIRST = 64;

  private final int number;
  private final TSInsertRecordReq request;
  private final Function<FrameTransport, TProtocol> protocol;

  private RowCall(
      int number, TSInsertRecordReq request, Function<FrameTransport, TProtocol> protocol) {
    this.number = number;
    this.request = request;
    this.protocol = protocol;
  }

  /**
   * Null for any other call, and for one that Thrift's processor is to refuse.
   *
   * @param protocol the client's
   */
  static RowCall of(byte[] frame, Function<FrameTransport, TProtocol> protocol) {
    try {
      TProtocol in = protocol.apply(new FrameTransport(frame, Unpooled.buffer(Integer.BYTES)));
      TMessage message = in.readMessageBegin();
      if (message.type != TMessageType.CALL || !message.name.equals(NAME)) {
        return null;
      }
      IClientRPCService.insertRecord_args arguments = new IClientRPCService.insertRecord_args();
      arguments.read(in);
      return arguments.isSetReq() ? new RowCall(message.seqid, arguments.getReq(), protocol) : null;
    } catch (TException | RuntimeException e) {
      return null;
    }
  }

  TSInsertRecordReq request() {
    return request;
  }

  /** A whole frame, on the heap: a pool of buffers is the event loops' alone without a lock. */
  ByteBuf answer(TSStatus status) throws TException {
    IClientRPCService.insertRecord_result result = new IClientRPCService.insertRecord_result();
    result.setSuccess(status);
    ByteBuf reply = Unpooled.buffer(REPLY_BYTES_FIRST);
    FrameTransport transport = new FrameTransport(new byte[0], reply);
    TProtocol out = protocol.apply(transport);
    out.writeMessageBegin(new TMessage(NAME, TMessageType.REPLY, number));
    result.write(out);
    out.writeMessageEnd();
    transport.finishReply();
    return reply;
  }
}
