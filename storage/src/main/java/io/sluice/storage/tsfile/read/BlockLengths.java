package io.sluice.storage.tsfile.read;

import java.nio.ByteBuffer;
import java.util.BitSet;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/**
 * Checks the lengths in the header of an encoded block before the TsFile library reads them. The
 * library allocates whatever a header declares, so a few bytes could exhaust the heap. One instance
 * accompanies one decoder through one page.
 */
final class BlockLengths {
  private static final int GROUP_VALUES = 8;
  private static final int SPRINTZ_VALUES = 9;
  private static final int SPRINTZ_TAIL_FLAG = 0x80;

  private final TSDataType type;
  private final TSEncoding encoding;
  private final int count;
  private boolean started;
  private long leftInBlock;

  BlockLengths(TSDataType type, TSEncoding encoding, int count) {
    this.type = type;
    this.encoding = encoding;
    this.count = count;
  }

  /**
   * Returns the buffer from which the decoder may read its next value.
   *
   * @throws RuntimeException if that value begins a block that declares too much
   */
  ByteBuffer checked(ByteBuffer bytes) {
    if (leftInBlock == 0) {
      ByteBuffer block = bytes.duplicate();
      if (!started) {
        skipPreamble(block);
        started = true;
      }
      leftInBlock = valuesIn(block);
      require(leftInBlock > 0);
    }
    leftInBlock--;
    return bytes;
  }

  private boolean isFraction() {
    return type == TSDataType.FLOAT || type == TSDataType.DOUBLE;
  }

  private void skipPreamble(ByteBuffer bytes) {
    if (encoding == TSEncoding.DICTIONARY) {
      int entries = ReadWriteForEncodingUtils.readVarInt(bytes);
      require(entries <= count);
      for (int i = 0; i < entries; i++) {
        IndexFields.take(bytes, ReadWriteForEncodingUtils.readVarInt(bytes));
      }
    } else if (isFraction() && encoding == TSEncoding.RLE) {
      // The two largest numbers of decimal places announce one or two bitmaps of overflows.
      long bitmaps = (long) Integer.MAX_VALUE - varInt(bytes) + 1;
      if (bitmaps <= 2) {
        int bitmapBytes = varInt(bytes) / Byte.SIZE + 1;
        for (int i = 0; i < bitmaps; i++) {
          IndexFields.take(bytes, bitmapBytes);
        }
        varInt(bytes);
      }
    }
  }

  private long valuesIn(ByteBuffer block) {
    return switch (encoding) {
      case RLE, DICTIONARY -> runLengths(block);
      case ZIGZAG -> {
        require(varInt(block) <= block.remaining());
        yield varInt(block);
      }
      case RLBE -> atMostCount(block.getInt());
      case SPRINTZ -> {
        int header = Byte.toUnsignedInt(block.get());
        if (header < SPRINTZ_TAIL_FLAG) {
          yield SPRINTZ_VALUES;
        }
        require(isFraction() || runLengths(block) >= header - SPRINTZ_TAIL_FLAG);
        yield header - SPRINTZ_TAIL_FLAG;
      }
      case REGULAR -> regular(block);
      default -> count;
    };
  }

  private long runLengths(ByteBuffer bytes) {
    ByteBuffer runs = IndexFields.take(bytes, varInt(bytes));
    int width = Byte.toUnsignedInt(runs.get());
    require(width <= Long.SIZE);
    long values = 0;
    while (runs.hasRemaining()) {
      int header = varInt(runs);
      long length = header >> 1;
      long runBytes = (width + Byte.SIZE - 1L) / Byte.SIZE;
      if (header % 2 != 0) {
        runBytes = length * width;
        length = atMostCount((length - 1) * GROUP_VALUES + Byte.toUnsignedInt(runs.get()));
      }
      require(length > 0);
      values += length;
      IndexFields.take(runs, (int) Math.min(runBytes, runs.remaining()));
    }
    return values;
  }

  /** A block with gaps has a bitmap of the positions that hold a value. */
  private long regular(ByteBuffer block) {
    if (block.get() != 1) {
      return atMostCount(block.getInt());
    }
    BitSet present = BitSet.valueOf(IndexFields.take(block, block.getInt()));
    int positions = block.getInt();
    require(positions > 1 && present.get(positions - 1));
    require(PageDecoder.fits((long) positions * Long.BYTES));
    return positions == 2 ? 1 : 1 + present.get(1, positions).cardinality();
  }

  private long atMostCount(long values) {
    require(values <= count);
    return values;
  }

  private static int varInt(ByteBuffer bytes) {
    return ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
  }

  private void require(boolean plausible) {
    if (!plausible) {
      throw new IllegalStateException("a block of " + encoding + " declares an impossible length");
    }
  }
}
