package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.BlockBytes;
import io.sluice.datanode.session.Cursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The rows of one reply, serialized as clients read them: at most as many rows as the client asked
 * for, and far fewer bytes than a reply may have. Not thread-safe.
 */
final class ReplyBlocks implements Cursor.RowSink {
  /** A fetch ends with the block that passes this. */
  static final int FETCH_BYTES = 4 << 20;

  /** A block larger than this is halved until it fits. */
  static final int BLOCK_BYTES_MAX = 24 << 20;

  private static final int FETCH_ROWS_DEFAULT = 5_000;
  private static final int FETCH_ROWS_MAX = 100_000;
  private static final int VALUE_BYTES = 9;

  private final List<ByteBuffer> blocks = new ArrayList<>();
  private int rowsLeft;
  private long bytes;

  /** Creates an empty reply for a client's fetch size; zero or less means the default. */
  ReplyBlocks(int fetchRows) {
    this.rowsLeft = fetchRows <= 0 ? FETCH_ROWS_DEFAULT : Math.min(fetchRows, FETCH_ROWS_MAX);
  }

  List<ByteBuffer> blocks() {
    return blocks;
  }

  @Override
  public int accept(TsBlock block) throws StatusException {
    if (rowsLeft == 0 || bytes >= FETCH_BYTES) {
      return 0;
    }
    int take = Math.min(Math.min(rowsLeft, rowsTogether(block)), block.getPositionCount());
    ByteBuffer written = write(block.getRegion(0, take));
    while (written.remaining() > BLOCK_BYTES_MAX) {
      if (take == 1) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "A row of "
                + written.remaining()
                + " bytes exceeds the maximum size of a response. Select fewer columns.");
      }
      take = (take + 1) / 2;
      written = write(block.getRegion(0, take));
    }
    blocks.add(written);
    bytes += written.remaining();
    rowsLeft -= take;
    return take;
  }

  /** Rows of many columns are large before there is a text among them. */
  private static int rowsTogether(TsBlock block) {
    return Math.max(1, FETCH_BYTES / (VALUE_BYTES * (1 + block.getValueColumnCount())));
  }

  /** A region's columns are always of the six old types, so clients of 1.x can read them too. */
  private static ByteBuffer write(TsBlock region) throws StatusException {
    try {
      return BlockBytes.of(region);
    } catch (IOException e) {
      throw new StatusException(StatusCode.EXECUTE_ERROR, "rows could not be written", e);
    }
  }

  /** The type clients of 1.x know whose values have the same bytes. */
  static TSDataType older(TSDataType type) {
    return switch (type) {
      case TIMESTAMP -> TSDataType.INT64;
      case DATE -> TSDataType.INT32;
      case STRING, BLOB -> TSDataType.TEXT;
      default -> type;
    };
  }
}
