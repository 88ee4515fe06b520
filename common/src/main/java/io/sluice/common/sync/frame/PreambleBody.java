package io.sluice.common.sync.frame;

import io.sluice.common.sync.PipeId;
import io.sluice.common.sync.SyncBytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The bodies of the frames that precede a HELLO or a NOTICE. */
final class PreambleBody {
  static final int CURRENT_PIPES = 0x40;
  static final int LOG_HISTORY = 0x41;

  private PreambleBody() {}

  static int type(Frame.Preamble frame) {
    return frame instanceof Frame.CurrentPipes ? CURRENT_PIPES : LOG_HISTORY;
  }

  static void write(Frame.Preamble frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.CurrentPipes current) {
      out.writeInt(current.pipes().size());
      for (PipeId pipe : current.pipes()) {
        out.writeLong(pipe.number());
        out.writeLong(pipe.createdAtMs());
      }
    } else if (frame instanceof Frame.LogHistory history) {
      SyncBytes.write(out, history.epochs());
      out.writeLong(history.logEnd());
    }
  }

  static Frame readCurrentPipes(DataInput in) throws IOException {
    int count = in.readInt();
    if (count < 0) {
      throw new IOException(count + " pipes");
    }
    List<PipeId> pipes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      pipes.add(new PipeId(in.readLong(), in.readLong()));
    }
    return new Frame.CurrentPipes(pipes);
  }
}
