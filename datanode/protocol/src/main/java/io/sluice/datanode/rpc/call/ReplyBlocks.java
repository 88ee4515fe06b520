package io.sluice.datanode.rpc.call;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.BlockBytes;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.session.Cursor;
import io.sluice.storage.read.BlockSizes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iotdb.service.rpc.thrift.TSQueryDataSet;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The rows of one reply, serialized as clients read them: at most as many rows as the client asked
 * for, and far fewer bytes than a reply may have. Not thread-safe.
 */
final class ReplyBlocks implements Cursor.RowSink {
  /** A fetch ends with the block that passes this. */
  static final int FETCH_BYTES = 4 << 20;

  /** A single row may be this large. */
  static final int BLOCK_BYTES_MAX = 24 << 20;

  private static final int FETCH_ROWS_DEFAULT = 5_000;
  private static final int FETCH_ROWS_MAX = 100_000;

  /** The decoded blocks, and the growing buffer of a list. */
  private static final int LIST_COPIES = 2;

  private final List<ByteBuffer> blocks = new ArrayList<>();
  private final Reservation memory;
  private int rowsLeft;
  private long bytes;

  /**
   * Creates an empty reply.
   *
   * @param fetchRows the client's fetch size; zero or less means the default
   */
  ReplyBlocks(int fetchRows, Reservation memory) {
    this.memory = memory;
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
    int most = Math.min(rowsLeft, block.getPositionCount());
    List<Column> texts =
        Stream.of(block.getValueColumns()).filter(one -> one.getDataType().isBinary()).toList();
    int take = 0;
    long takenBytes = 0;
    for (; take < most && takenBytes < FETCH_BYTES; take++) {
      long rowBytes = rowBytes(block, texts, take);
      if (take > 0 && takenBytes + rowBytes > BLOCK_BYTES_MAX) {
        break;
      }
      takenBytes += rowBytes;
    }
    if (takenBytes > BLOCK_BYTES_MAX) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "A row of "
              + takenBytes
              + " bytes exceeds the maximum size of a response. Select fewer columns.");
    }
    memory.add(takenBytes);
    ByteBuffer written = write(block.getRegion(0, take));
    blocks.add(written);
    bytes += written.remaining();
    rowsLeft -= take;
    return take;
  }

  private static long rowBytes(TsBlock block, List<Column> texts, int row) {
    long bytes = BlockSizes.ofRow(block.getValueColumnCount());
    for (Column column : texts) {
      bytes += column.isNull(row) ? 0 : column.getBinary(row).getLength();
    }
    return bytes;
  }

  /** Returns the rows in the form of {@link ValueLists}. */
  TSQueryDataSet lists(List<ResultColumn> columns) throws StatusException {
    // Several columns can show one column of the blocks, and each gets a copy.
    long copies = ValueLists.copiesMax(columns);
    memory.add((LIST_COPIES + copies) * bytes);
    return ValueLists.of(columns, blocks);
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
