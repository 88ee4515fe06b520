package io.sluice.confignode.format;

import io.sluice.confignode.core.metadata.PipeSink;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * The fields of a sink that is bound to a receiving cluster: its ID, then a {@link SinkPayload}.
 */
final class MovedSinkPayload {
  static final int MOVED_PIPE_SINK_SET = 54;

  private MovedSinkPayload() {}

  static void write(DataOutput out, PipeSink sink) throws IOException {
    FieldBytes.writeUuid(out, sink.receiverCluster().orElseThrow());
    out.writeByte(SinkPayload.type(sink));
    SinkPayload.write(out, sink);
  }

  static PipeSink read(DataInput in) throws IOException {
    UUID receiverCluster = FieldBytes.readUuid(in);
    PipeSink sink = SinkPayload.read(in, in.readUnsignedByte());
    return sink.moved(new PipeSink.Move(sink.host(), sink.port(), Optional.of(receiverCluster)));
  }
}
