package io.sluice.confignode.format;

import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Revocation;
import io.sluice.confignode.core.metadata.Sender;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Writes and reads the records about pipes of other clusters. */
final class SenderPayload {
  static final int SENDER_SET = 51;
  static final int SENDER_GONE = 52;
  static final int REVOCATION_SET = 100;

  private SenderPayload() {}

  static void write(DataOutput out, Sender sender) throws IOException {
    Sender.Profile profile = sender.profile();
    FieldBytes.writeUuid(out, profile.clusterId());
    FieldBytes.writeText(out, profile.clusterName());
    FieldBytes.writeText(out, profile.pipe());
    out.writeLong(profile.pipeNumber());
    out.writeLong(profile.pipeCreatedAtMs());
    FieldBytes.writeText(out, profile.prefix());
    out.writeInt(profile.heartbeatIntervalSeconds());
    FieldBytes.writeText(out, sender.peer().address());
    FieldBytes.writeText(out, sender.peer().user());
    FieldBytes.writeText(out, sender.peer().certificate());
    FieldBytes.writeText(out, sender.peer().version());
    out.writeByte(sender.status().code());
    out.writeByte(sender.state().code());
    FieldBytes.writeText(out, sender.cause());
    write(out, sender.activity());
    out.writeBoolean(sender.retired());
  }

  private static void write(DataOutput out, Sender.Activity activity) throws IOException {
    out.writeLong(activity.firstContactMs());
    out.writeLong(activity.lastContactMs());
    out.writeLong(activity.lastDataMs());
    out.writeBoolean(activity.backlog() != null);
    if (activity.backlog() != null) {
      out.writeLong(activity.backlog().bytes());
      out.writeLong(activity.backlog().unsealedRows());
      out.writeLong(activity.backlog().seconds());
    }
  }

  static Sender read(DataInput in) throws IOException {
    return new Sender(
        new Sender.Profile(
            FieldBytes.readUuid(in),
            FieldBytes.readText(in),
            FieldBytes.readText(in),
            in.readLong(),
            in.readLong(),
            FieldBytes.readText(in),
            in.readInt()),
        new Sender.Peer(
            FieldBytes.readText(in),
            FieldBytes.readText(in),
            FieldBytes.readText(in),
            FieldBytes.readText(in)),
        FieldBytes.readCode(in, Pipe.Status.values(), Pipe.Status::code),
        FieldBytes.readCode(in, Sender.State.values(), Sender.State::code),
        FieldBytes.readText(in),
        new Sender.Activity(
            in.readLong(),
            in.readLong(),
            in.readLong(),
            in.readBoolean()
                ? new Sender.Backlog(in.readLong(), in.readLong(), in.readLong())
                : null),
        in.readBoolean());
  }

  static void write(DataOutput out, Revocation revocation) throws IOException {
    FieldBytes.writeUuid(out, revocation.clusterId());
    FieldBytes.writeText(out, revocation.name());
    FieldBytes.writeText(out, revocation.certificate());
    out.writeLong(revocation.atMs());
  }

  static Revocation readRevocation(DataInput in) throws IOException {
    return new Revocation(
        FieldBytes.readUuid(in), FieldBytes.readText(in), FieldBytes.readText(in), in.readLong());
  }
}
