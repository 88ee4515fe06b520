package io.sluice.common.sync.frame;

import io.sluice.common.sync.SyncBytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Writes and reads the bodies of the frames that identify a sender's process. */
final class ProcessBody {
  static final int SENDER_PROCESS = 0x68;
  static final int LIVENESS_CHECK = 0x69;
  static final int ALIVE = 0x6A;

  private ProcessBody() {}

  static int type(Frame.OfProcess frame) {
    if (frame instanceof Frame.SenderProcess) {
      return SENDER_PROCESS;
    }
    return frame instanceof Frame.LivenessCheck ? LIVENESS_CHECK : ALIVE;
  }

  static void write(Frame.SenderProcess process, DataOutput out) throws IOException {
    SyncBytes.write(out, process.clusterId());
    out.writeInt(process.dataNode());
    out.writeLong(process.number());
    out.writeBoolean(process.refusedBefore());
  }

  static Frame readProcess(DataInput in) throws IOException {
    return new Frame.SenderProcess(
        SyncBytes.readUuid(in), in.readInt(), in.readLong(), in.readBoolean());
  }
}
