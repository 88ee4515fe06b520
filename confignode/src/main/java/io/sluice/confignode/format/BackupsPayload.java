package io.sluice.confignode.format;

import io.sluice.confignode.core.metadata.BackupsImage;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;

/** The fields of the record of scheduled backups. */
final class BackupsPayload {
  static final int BACKUPS_SET = 150;

  private BackupsPayload() {}

  static void write(DataOutput out, BackupsImage backups) throws IOException {
    out.writeBoolean(backups.restore().isPresent());
    if (backups.restore().isPresent()) {
      FieldBytes.writeUuid(out, backups.restore().get());
    }
    out.writeLong(backups.sinceMs());
    out.writeLong(backups.begun());
    out.writeBoolean(backups.last().isPresent());
    if (backups.last().isPresent()) {
      BackupsImage.Completed last = backups.last().get();
      out.writeLong(last.round());
      out.writeLong(last.soundRound());
      out.writeInt(last.number());
      out.writeLong(last.startedAtMs());
      FieldBytes.writeUuid(out, last.access());
      out.writeLong(last.sizeBytes());
      out.writeLong(last.uploadedBytes());
      FieldBytes.writeText(out, last.damage());
    }
    FieldBytes.writeText(out, backups.failure());
  }

  static BackupsImage read(DataInput in) throws IOException {
    return new BackupsImage(
        in.readBoolean() ? Optional.of(FieldBytes.readUuid(in)) : Optional.empty(),
        in.readLong(),
        in.readLong(),
        in.readBoolean() ? Optional.of(readCompleted(in)) : Optional.empty(),
        FieldBytes.readText(in));
  }

  private static BackupsImage.Completed readCompleted(DataInput in) throws IOException {
    return new BackupsImage.Completed(
        in.readLong(),
        in.readLong(),
        in.readInt(),
        in.readLong(),
        FieldBytes.readUuid(in),
        in.readLong(),
        in.readLong(),
        FieldBytes.readText(in));
  }
}
