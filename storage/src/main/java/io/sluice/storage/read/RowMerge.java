package io.sluice.storage.read;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.storage.read.series.KeyedPoints;
import io.sluice.storage.read.series.ScanOrder;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Merges columns by key into blocks of rows: one row for each key that any column has. Each step
 * covers the keys up to which every column has its points in memory. Not thread-safe.
 */
final class RowMerge {
  /** After at most this many rows, the size of a block's texts is checked. */
  private static final int TEXT_STRETCH_ROWS = 128;

  /**
   * A block has at least this many rows, however many columns there are, unless they exceed a few
   * megabytes.
   */
  private static final int ROWS_MIN = 64;

  private static final int WIDE_ROWS_MIN = 8;
  private static final int WIDE_BLOCK_BYTES = 4 << 20;

  /** One or more columns whose keys are the same points' keys. */
  interface Input {
    /** Keys not yet taken, at least one; null at the end. */
    KeyedPoints keys();

    /**
     * Takes what of {@link #keys} is in the rows added last, up to {@code lastKey}, and sets the
     * values.
     */
    void take(BlockColumns block, int firstRow, KeyUnion rows, long lastKey);
  }

  /** Runs before the inputs are asked for their keys. */
  interface Ready {
    /** Returns false to end the merge before its inputs have ended. */
    boolean make() throws StatusException;
  }

  private final ScanOrder order;
  private final List<TSDataType> types;
  private final List<? extends Input> inputs;
  private final ReadOptions options;
  private final Ready ready;
  private final Reservation memory;
  private final long textColumns;
  private final KeyUnion union = new KeyUnion();

  RowMerge(
      ScanOrder order,
      List<TSDataType> types,
      List<? extends Input> inputs,
      ReadOptions options,
      Ready ready,
      Reservation memory) {
    this.memory = memory;
    this.order = order;
    this.types = types;
    this.inputs = inputs;
    this.options = options;
    this.ready = ready;
    this.textColumns = types.stream().filter(TSDataType::isBinary).count();
  }

  /** The next rows, at most {@code rowsMax} of them; null at the end. */
  TsBlock next(long rowsMax) throws StatusException {
    int rowBytes = (int) BlockSizes.ofRow(types.size());
    int least = Math.max(WIDE_ROWS_MIN, Math.min(ROWS_MIN, WIDE_BLOCK_BYTES / rowBytes));
    int fitting = options.blockBytesMax() / rowBytes;
    int rows = Math.min(options.blockRowsMax(), Math.max(least, fitting));
    int capacity = (int) Math.min(rows, rowsMax);
    long arrayBytes = BlockSizes.of(capacity, types.size());
    memory.resize(arrayBytes);
    BlockColumns block = new BlockColumns(order, types, capacity);
    while (block.room() > 0 && block.binaryBytes() < options.blockBytesMax() && addStretch(block)) {
      // The inputs release these texts when they read further.
      memory.resize(arrayBytes + block.binaryBytes());
    }
    TsBlock built = block.rows() == 0 ? null : block.build();
    memory.resize(block.heapBytes());
    return built;
  }

  /** False at the end. */
  private boolean addStretch(BlockColumns block) throws StatusException {
    if (!ready.make()) {
      return false;
    }
    int most = textColumns > 0 ? Math.min(TEXT_STRETCH_ROWS, block.room()) : block.room();
    long horizon = Long.MAX_VALUE;
    boolean any = false;
    for (Input input : inputs) {
      KeyedPoints keys = input.keys();
      if (keys != null) {
        horizon = Math.min(horizon, fitting(keys, most).lastKey());
        any = true;
      }
    }
    if (!any) {
      return false;
    }

    union.clear();
    for (Input input : inputs) {
      KeyedPoints keys = input.keys();
      if (keys != null && keys.firstKey() <= horizon) {
        union.add(keys.upTo(endAt(keys, horizon)), most);
      }
    }
    int firstRow = block.addRows(union.keys(), union.count());
    for (Input input : inputs) {
      KeyedPoints keys = input.keys();
      if (keys != null && keys.firstKey() <= union.last()) {
        input.take(block, firstRow, union, union.last());
      }
    }
    return true;
  }

  /** Returns the first points of an input, with at most its share of the texts of a block. */
  private KeyedPoints fitting(KeyedPoints keys, int most) {
    KeyedPoints near = keys.count() > most ? keys.upTo(keys.from() + most) : keys;
    return near.withinTextBytes(options.blockBytesMax() / Math.max(1, textColumns));
  }

  /** The position behind the last key that is not above {@code lastKey}. */
  static int endAt(KeyedPoints keys, long lastKey) {
    return lastKey == Long.MAX_VALUE ? keys.to() : keys.position(lastKey + 1);
  }
}
