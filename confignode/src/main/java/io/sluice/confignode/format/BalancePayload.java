package io.sluice.confignode.format;

import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** The fields of the balancer's records: types 130 to 133. */
final class BalancePayload {
  private static final int LOG_SPLIT_SET = 130;
  private static final int LOG_SPLIT_GONE = 131;
  private static final int LOG_PINNED = 132;
  private static final int DATABASE_RESIZING = 133;

  private BalancePayload() {}

  static int type(MetadataRecord.OfBalance record) {
    if (record instanceof MetadataRecord.LogSplitSet) {
      return LOG_SPLIT_SET;
    } else if (record instanceof MetadataRecord.LogSplitGone) {
      return LOG_SPLIT_GONE;
    }
    return record instanceof MetadataRecord.LogPinned ? LOG_PINNED : DATABASE_RESIZING;
  }

  static void write(DataOutput out, MetadataRecord.OfBalance record) throws IOException {
    if (record instanceof MetadataRecord.LogSplitSet set) {
      out.writeInt(set.split().logId());
      FieldBytes.writeUuid(out, set.split().newLog());
      FieldBytes.writeInts(out, set.split().regionIds());
      out.writeBoolean(set.split().switched());
      out.writeLong(set.split().startedAtMs());
    } else if (record instanceof MetadataRecord.LogSplitGone gone) {
      out.writeInt(gone.logId());
    } else if (record instanceof MetadataRecord.LogPinned pin) {
      out.writeInt(pin.logId());
      out.writeBoolean(pin.pinned());
    } else if (record instanceof MetadataRecord.DatabaseResizing resizing) {
      FieldBytes.writeText(out, resizing.database());
      out.writeBoolean(resizing.resizing());
    }
  }

  /** Returns null if the type is none of these. */
  static MetadataRecord readOrNull(DataInput in, int type) throws IOException {
    return switch (type) {
      case LOG_SPLIT_SET ->
          new MetadataRecord.LogSplitSet(
              new LogSplit(
                  in.readInt(),
                  FieldBytes.readUuid(in),
                  FieldBytes.readInts(in),
                  in.readBoolean(),
                  in.readLong()));
      case LOG_SPLIT_GONE -> new MetadataRecord.LogSplitGone(in.readInt());
      case LOG_PINNED -> new MetadataRecord.LogPinned(in.readInt(), in.readBoolean());
      case DATABASE_RESIZING ->
          new MetadataRecord.DatabaseResizing(FieldBytes.readText(in), in.readBoolean());
      default -> null;
    };
  }
}
