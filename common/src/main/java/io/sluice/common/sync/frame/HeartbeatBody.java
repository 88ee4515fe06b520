package io.sluice.common.sync.frame;

import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.SyncBytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;

/** Writes and reads the bodies of the frames on a heartbeat connection. */
final class HeartbeatBody {
  static final int INTRODUCTION = 0x30;
  static final int HEARTBEAT = 0x31;
  static final int HEARTBEAT_ACK = 0x32;
  static final int GAP_HEARTBEAT = 0x62;

  private HeartbeatBody() {}

  static void write(Frame.Introduction introduction, DataOutput out) throws IOException {
    SyncBytes.write(out, introduction.clusterId());
    out.writeUTF(FrameBody.shortened(introduction.clusterName()));
    out.writeUTF(introduction.version());
    out.writeUTF(introduction.pipeName());
    out.writeLong(introduction.pipeNumber());
    out.writeLong(introduction.pipeCreatedAtMs());
    out.writeUTF(introduction.prefix());
    out.writeInt(introduction.interval().seconds());
  }

  static void write(PipeCondition condition, DataOutput out) throws IOException {
    out.writeByte(condition.state().id());
    out.writeUTF(condition.cause());
    out.writeBoolean(condition.backlog().isPresent());
    if (condition.backlog().isPresent()) {
      PipeCondition.Unsent backlog = condition.backlog().get();
      out.writeLong(backlog.bytes());
      out.writeInt(backlog.unsealedRows());
      out.writeInt(backlog.seconds());
      if (type(condition) == GAP_HEARTBEAT) {
        out.writeInt(backlog.liveSeconds());
      }
    }
  }

  static Frame readIntroduction(DataInput in) throws IOException {
    try {
      return new Frame.Introduction(
          SyncBytes.readUuid(in),
          in.readUTF(),
          in.readUTF(),
          in.readUTF(),
          in.readLong(),
          in.readLong(),
          in.readUTF(),
          new HeartbeatInterval(in.readInt()));
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  static int type(PipeCondition condition) {
    return condition.equals(condition.withoutLiveLag()) ? HEARTBEAT : GAP_HEARTBEAT;
  }

  static Frame readHeartbeat(DataInput in, boolean withLiveLag) throws IOException {
    PipeCondition.State state = state(in.readUnsignedByte());
    String cause = in.readUTF();
    return new Frame.Heartbeat(
        new PipeCondition(
            state,
            cause,
            in.readBoolean() ? Optional.of(readBacklog(in, withLiveLag)) : Optional.empty()));
  }

  private static PipeCondition.Unsent readBacklog(DataInput in, boolean withLiveLag)
      throws IOException {
    long bytes = in.readLong();
    int rows = in.readInt();
    int seconds = in.readInt();
    var backlog =
        new PipeCondition.Unsent(bytes, rows, seconds, withLiveLag ? in.readInt() : seconds);
    if (backlog.bytes() < 0
        || backlog.unsealedRows() < 0
        || backlog.seconds() < 0
        || backlog.liveSeconds() < 0) {
      throw new IOException("negative backlog " + backlog);
    }
    return backlog;
  }

  private static PipeCondition.State state(int id) throws IOException {
    for (PipeCondition.State state : PipeCondition.State.values()) {
      if (state.id() == id) {
        return state;
      }
    }
    throw new IOException("unknown pipe state " + id);
  }
}
