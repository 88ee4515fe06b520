package io.sluice.common.sync.frame;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Types and bodies of the frames that stream rows. */
final class RowsBody {
  private static final int ROWS_OFFERED = 0x50;
  private static final int ROWS_ACCEPTED = 0x51;
  private static final int ROW_PART = 0x52;
  private static final int ROW_RANGE = 0x53;
  private static final int CHECKPOINTED = 0x54;
  private static final int POSITIONS_MAX = 4_000;

  private RowsBody() {}

  static boolean isFor(int type) {
    return ROWS_OFFERED <= type && type <= CHECKPOINTED;
  }

  static int type(Frame.OfRows frame) {
    if (frame instanceof Frame.RowsOffered) {
      return ROWS_OFFERED;
    } else if (frame instanceof Frame.RowsAccepted) {
      return ROWS_ACCEPTED;
    } else if (frame instanceof Frame.RowPart) {
      return ROW_PART;
    }
    return frame instanceof Frame.RowRange ? ROW_RANGE : CHECKPOINTED;
  }

  static void write(Frame.OfRows frame, DataOutput out) throws IOException {
    if (frame instanceof Frame.RowsAccepted accepted) {
      out.writeInt(accepted.positions().size());
      for (long position : accepted.positions()) {
        out.writeLong(position);
      }
    } else if (frame instanceof Frame.RowPart part) {
      writeBytes(out, part.content());
    } else if (frame instanceof Frame.RowRange range) {
      writeVarint(out, range.start());
      writeVarint(out, range.end() - range.start());
      out.writeLong(range.epoch());
      writeVarint(out, range.weight());
      writeBytes(out, range.content());
    } else if (frame instanceof Frame.Checkpointed checkpointed) {
      writeVarint(out, checkpointed.position());
    }
  }

  static Frame read(int type, DataInput in) throws IOException {
    return switch (type) {
      case ROWS_OFFERED -> new Frame.RowsOffered();
      case ROWS_ACCEPTED -> {
        List<Long> positions = new ArrayList<>();
        for (int left = DigestBody.readCount(in, POSITIONS_MAX); left > 0; left--) {
          positions.add(in.readLong());
        }
        yield new Frame.RowsAccepted(positions);
      }
      case ROW_PART -> new Frame.RowPart(ByteBuffer.wrap(readBytes(in, RowContent.PART_BYTES)));
      case ROW_RANGE -> {
        long start = readVarint(in, Long.MAX_VALUE);
        long end = start + readVarint(in, Long.MAX_VALUE - start);
        long epoch = in.readLong();
        int weight = (int) readVarint(in, RowContent.WEIGHT_MAX);
        yield new Frame.RowRange(
            start, end, epoch, weight, ByteBuffer.wrap(readBytes(in, RowContent.PART_BYTES)));
      }
      default -> new Frame.Checkpointed(readVarint(in, Long.MAX_VALUE));
    };
  }

  static void writeBytes(DataOutput out, ByteBuffer content) throws IOException {
    writeVarint(out, content.remaining());
    out.write(content.array(), content.arrayOffset() + content.position(), content.remaining());
  }

  static byte[] readBytes(DataInput in, int bytesMax) throws IOException {
    byte[] content = new byte[(int) readVarint(in, bytesMax)];
    in.readFully(content);
    return content;
  }

  private static void writeVarint(DataOutput out, long value) throws IOException {
    long rest = value;
    for (; rest >= 0x80; rest >>>= 7) {
      out.writeByte((int) (rest & 0x7F) | 0x80);
    }
    out.writeByte((int) rest);
  }

  private static long readVarint(DataInput in, long max) throws IOException {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
      int next = in.readUnsignedByte();
      value |= (long) (next & 0x7F) << shift;
      if (next < 0x80 && value <= max) {
        return value;
      }
      if (next < 0x80) {
        break;
      }
    }
    throw new IOException("a number exceeds " + max);
  }
}
