package io.sluice.common.sync.frame;

import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.SyncBytes;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** Writes and reads the bodies of the frames on a heartbeat connection. */
final class HeartbeatBody {
  static final int INTRODUCTION = 0x30;
  static final int HEARTBEAT = 0x31;
  static final int HEARTBEAT_ACK = 0x32;
  static final int GAP_HEARTBEAT = 0x62;
  static final int TIMED_HEARTBEAT = 0x33;
  static final int DELIVERY_REPORT = 0x38;

  private static final PipeCondition.Unsent NOTHING_UNSENT = new PipeCondition.Unsent(0, 0, 0, 0);

  // The forms of the backlog in a heartbeat with a clock.
  private static final int UNKNOWN_BACKLOG = 0;
  private static final int EMPTY_BACKLOG = 1;
  private static final int WRITTEN_BACKLOG = 2;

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

  static void write(Frame.Heartbeat heartbeat, DataOutput out) throws IOException {
    Optional<PipeCondition.Unsent> backlog = heartbeat.condition().backlog();
    out.writeByte(heartbeat.condition().state().id());
    if (heartbeat.clockMs().isPresent()) {
      out.writeLong(heartbeat.clockMs().getAsLong());
      out.writeByte(
          backlog
              .map(left -> left.equals(NOTHING_UNSENT) ? EMPTY_BACKLOG : WRITTEN_BACKLOG)
              .orElse(UNKNOWN_BACKLOG));
      backlog = backlog.filter(left -> !left.equals(NOTHING_UNSENT));
    } else {
      out.writeUTF(heartbeat.condition().cause());
      out.writeBoolean(backlog.isPresent());
    }
    if (backlog.isPresent()) {
      out.writeLong(backlog.get().bytes());
      out.writeInt(backlog.get().unsealedRows());
      out.writeInt(backlog.get().seconds());
      if (type(heartbeat) != HEARTBEAT) {
        out.writeInt(backlog.get().liveSeconds());
      }
    }
  }

  static void write(Frame.DeliveryReport report, DataOutput out) throws IOException {
    out.writeLong(report.clockMs());
    Fields.writeBytes(out, report.regions());
    Fields.writeBytes(out, report.progress());
  }

  static Frame readDeliveryReport(DataInput in) throws IOException {
    return new Frame.DeliveryReport(
        in.readLong(),
        Fields.readBytes(in, FrameLimits.BODY_BYTES_MAX),
        Fields.readBytes(in, FrameLimits.BODY_BYTES_MAX));
  }

  static Frame readTimedHeartbeat(DataInput in) throws IOException {
    PipeCondition.State state = state(in.readUnsignedByte());
    long clockMs = in.readLong();
    Optional<PipeCondition.Unsent> backlog =
        switch (in.readUnsignedByte()) {
          case UNKNOWN_BACKLOG -> Optional.empty();
          case EMPTY_BACKLOG -> Optional.of(NOTHING_UNSENT);
          case WRITTEN_BACKLOG -> Optional.of(readBacklog(in, /* withLiveLag= */ true));
          default -> throw new IOException("unknown form of a backlog");
        };
    return new Frame.Heartbeat(new PipeCondition(state, "", backlog), OptionalLong.of(clockMs));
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

  static int type(Frame.Heartbeat heartbeat) {
    if (heartbeat.clockMs().isPresent()) {
      return TIMED_HEARTBEAT;
    }
    PipeCondition condition = heartbeat.condition();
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
