package io.sluice.common.sync.frame;

import io.sluice.common.sync.DropContent;
import io.sluice.common.sync.SyncBytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Writes and reads the bodies of the frames that repeat drops. */
final class DropsBody {
  static final int DROPS = 0x72;
  static final int DROPS_MISSING = 0x73;
  static final int REPEAT_DROP = 0x74;

  private static final int DROPS_MAX = 1_000;
  private static final int REGIONS_MAX = FrameLimits.BODY_BYTES_MAX / 16;

  private DropsBody() {}

  static int type(Frame.OfDrops frame) {
    if (frame instanceof Frame.Drops) {
      return DROPS;
    }
    return frame instanceof Frame.DropsMissing ? DROPS_MISSING : REPEAT_DROP;
  }

  static void write(Frame.OfDrops frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.Drops list) {
      SyncBytes.write(out, list.clusterId());
      out.writeLong(list.pipeNumber());
      out.writeInt(list.drops().size());
      for (Frame.DropId drop : list.drops()) {
        writeDrop(drop, out);
      }
    } else if (frame instanceof Frame.DropsMissing missing) {
      writeRegions(missing.regions(), out);
      out.writeUTF(FrameBody.shortened(missing.failure()));
    } else if (frame instanceof Frame.RepeatDrop repeat) {
      SyncBytes.write(out, repeat.clusterId());
      out.writeLong(repeat.pipeNumber());
      writeDrop(repeat.drop(), out);
      writeRegions(repeat.successors(), out);
      byte[] content = new byte[repeat.content().remaining()];
      repeat.content().duplicate().get(content);
      out.writeInt(content.length);
      out.write(content);
    }
  }

  private static void writeDrop(Frame.DropId drop, DataOutput out) throws IOException {
    SyncBytes.write(out, drop.region());
    out.writeUTF(drop.database());
    out.writeLong(drop.index());
  }

  private static void writeRegions(List<UUID> regions, DataOutput out) throws IOException {
    out.writeInt(regions.size());
    for (UUID region : regions) {
      SyncBytes.write(out, region);
    }
  }

  static Frame read(int type, DataInput in) throws IOException {
    if (type == DROPS_MISSING) {
      return new Frame.DropsMissing(readRegions(in), in.readUTF());
    }
    UUID cluster = SyncBytes.readUuid(in);
    long pipeNumber = in.readLong();
    if (type == REPEAT_DROP) {
      Frame.DropId drop = readDrop(in);
      List<UUID> successors = readRegions(in);
      byte[] content = new byte[DigestBody.readCount(in, DropContent.BYTES_MAX)];
      in.readFully(content);
      return new Frame.RepeatDrop(cluster, pipeNumber, drop, successors, ByteBuffer.wrap(content));
    }
    List<Frame.DropId> drops = new ArrayList<>();
    for (int left = DigestBody.readCount(in, DROPS_MAX); left > 0; left--) {
      drops.add(readDrop(in));
    }
    return new Frame.Drops(cluster, pipeNumber, drops);
  }

  private static Frame.DropId readDrop(DataInput in) throws IOException {
    return new Frame.DropId(SyncBytes.readUuid(in), in.readUTF(), in.readLong());
  }

  private static List<UUID> readRegions(DataInput in) throws IOException {
    List<UUID> regions = new ArrayList<>();
    for (int left = DigestBody.readCount(in, REGIONS_MAX); left > 0; left--) {
      regions.add(SyncBytes.readUuid(in));
    }
    return regions;
  }
}
