package io.sluice.confignode.format;

import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.DropBytes;
import io.sluice.common.sync.DropContent;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.PendingDrop;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SortedSet;
import java.util.TreeSet;

/** Payloads of the records about regions that pipes have still to ship. */
final class PendingDropPayload {
  static final int REGION_PARTING_SET = 16;
  static final int REGION_PARTING_GONE = 17;
  static final int DROP_DELIVERED = 78;

  private PendingDropPayload() {}

  static void write(DataOutput out, PendingDrop pendingDrop) throws IOException {
    out.writeInt(pendingDrop.regionId());
    out.writeInt(pendingDrop.pipes().size());
    for (long pipe : pendingDrop.pipes()) {
      out.writeLong(pipe);
    }
    out.writeLong(pendingDrop.ttlMs());
  }

  static void write(DataOutput out, DeliveredDrop drop) throws IOException {
    out.writeLong(drop.pipeNumber());
    out.writeInt(drop.regionId());
    FieldBytes.writeUuid(out, drop.region());
    FieldBytes.writeText(out, drop.database());
    out.writeLong(drop.createdAtMs());
    out.writeLong(drop.index());
    byte[] content = drop.content().toArray();
    out.writeInt(content.length);
    out.write(content);
  }

  private static DeliveredDrop readDelivered(DataInput in) throws IOException {
    return new DeliveredDrop(
        in.readLong(),
        in.readInt(),
        FieldBytes.readUuid(in),
        FieldBytes.readText(in),
        in.readLong(),
        in.readLong(),
        new DropBytes(readContent(in)));
  }

  private static ByteBuffer readContent(DataInput in) throws IOException {
    byte[] content = new byte[FieldBytes.readCount(in, DropContent.BYTES_MAX)];
    in.readFully(content);
    return ByteBuffer.wrap(content);
  }

  static PendingDrop read(DataInput in) throws IOException {
    int region = in.readInt();
    int count = FieldBytes.readCount(in, FieldBytes.LIST_ENTRIES_MAX);
    SortedSet<Long> pipes = new TreeSet<>();
    for (int i = 0; i < count; i++) {
      pipes.add(in.readLong());
    }
    return new PendingDrop(region, pipes, in.readLong());
  }

  /** Null when the type is not one of these. */
  static MetadataRecord readOrNull(DataInput in, int type) throws IOException {
    return switch (type) {
      case REGION_PARTING_SET -> new MetadataRecord.RegionPendingDropSet(read(in));
      case REGION_PARTING_GONE -> new MetadataRecord.RegionPendingDropGone(in.readInt());
      case DROP_DELIVERED -> new MetadataRecord.DropDelivered(readDelivered(in));
      default -> null;
    };
  }
}
