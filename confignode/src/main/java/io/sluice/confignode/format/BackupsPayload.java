package io.sluice.confignode.format;

import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.confignode.core.metadata.BackupsImage;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;

/** The fields of the record of scheduled backups. */
final class BackupsPayload {
  static final int BACKUPS_SET = 150;
  static final int BACKUPS_WITH_COST_SET = 151;

  private BackupsPayload() {}

  static int type(BackupsImage backups) {
    return backups.last().filter(BackupsPayload::hasCost).isPresent()
        ? BACKUPS_WITH_COST_SET
        : BACKUPS_SET;
  }

  private static boolean hasCost(BackupsImage.Completed last) {
    return !last.target().isEmpty();
  }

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
      if (hasCost(last)) {
        writeUsage(out, last.cost().own());
        writeUsage(out, last.cost().month());
        out.writeInt(last.cost().checkDays());
        FieldBytes.writeText(out, last.target());
        FieldBytes.writeText(out, last.holder());
      }
    }
    FieldBytes.writeText(out, backups.failure());
  }

  private static void writeUsage(DataOutput out, BackupUsage usage) throws IOException {
    out.writeLong(usage.requests());
    out.writeLong(usage.uploadedBytes());
    out.writeLong(usage.downloadedBytes());
    out.writeLong(usage.checkedBytes());
  }

  static BackupsImage read(int type, DataInput in) throws IOException {
    return new BackupsImage(
        in.readBoolean() ? Optional.of(FieldBytes.readUuid(in)) : Optional.empty(),
        in.readLong(),
        in.readLong(),
        in.readBoolean() ? Optional.of(readCompleted(in, type != BACKUPS_SET)) : Optional.empty(),
        FieldBytes.readText(in));
  }

  private static BackupsImage.Completed readCompleted(DataInput in, boolean withCost)
      throws IOException {
    return new BackupsImage.Completed(
        in.readLong(),
        in.readLong(),
        in.readInt(),
        in.readLong(),
        FieldBytes.readUuid(in),
        in.readLong(),
        in.readLong(),
        FieldBytes.readText(in),
        withCost ? new BackupCost(readUsage(in), readUsage(in), in.readInt()) : BackupCost.NONE,
        withCost ? FieldBytes.readText(in) : "",
        withCost ? FieldBytes.readText(in) : "");
  }

  private static BackupUsage readUsage(DataInput in) throws IOException {
    return new BackupUsage(in.readLong(), in.readLong(), in.readLong(), in.readLong());
  }
}
