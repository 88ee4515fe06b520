package io.sluice.datanode.rpc.call;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.sluice.datanode.result.ResultColumn;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.service.rpc.thrift.TSQueryDataSet;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;

/**
 * Rows as calls without V2 in their name expect them, which the Python, Go and C++ clients of 1.x
 * use: all times; per column its values without nulls, and a bitmap of its rows, most significant
 * bit first, 1 where there is a value. Columns of one name are there once.
 */
final class ValueLists {
  private static final int FIRST_BIT = 0x80;

  private ValueLists() {}

  /** Which list holds a column's values. */
  static Map<String, Integer> places(List<ResultColumn> columns) {
    Map<String, Integer> places = new LinkedHashMap<>();
    for (ResultColumn column : columns) {
      places.putIfAbsent(column.name(), places.size());
    }
    return places;
  }

  /** Returns the largest number of lists that have the values of one column of the blocks. */
  static long copiesMax(List<ResultColumn> columns) {
    return blockColumns(columns).stream()
        .collect(groupingBy(place -> place, counting()))
        .values()
        .stream()
        .max(Long::compare)
        .orElse(0L);
  }

  private static Collection<Integer> blockColumns(List<ResultColumn> columns) {
    Map<String, Integer> byName = new LinkedHashMap<>();
    columns.forEach(column -> byName.putIfAbsent(column.name(), column.block()));
    return byName.values();
  }

  /**
   * @param blocks as {@link ReplyBlocks} collects them, which keeps a reply within its limits
   */
  static TSQueryDataSet of(List<ResultColumn> columns, List<ByteBuffer> blocks) {
    List<TsBlock> rows = new ArrayList<>();
    int count = 0;
    for (ByteBuffer bytes : blocks) {
      TsBlock block = new TsBlockSerde().deserialize(bytes.duplicate());
      rows.add(block);
      count += block.getPositionCount();
    }

    List<ByteBuffer> values = new ArrayList<>();
    List<ByteBuffer> bitmaps = new ArrayList<>();
    for (int place : blockColumns(columns)) {
      byte[] bitmap = new byte[(count + Byte.SIZE - 1) / Byte.SIZE];
      values.add(ByteBuffer.wrap(values(rows, place, bitmap)));
      bitmaps.add(ByteBuffer.wrap(bitmap));
    }
    return new TSQueryDataSet(times(rows, count), values, bitmaps);
  }

  private static ByteBuffer times(List<TsBlock> rows, int count) {
    ByteBuffer times = ByteBuffer.allocate(count * Long.BYTES);
    for (TsBlock block : rows) {
      for (int i = 0; i < block.getPositionCount(); i++) {
        times.putLong(block.getTimeByIndex(i));
      }
    }
    return times.flip();
  }

  private static byte[] values(List<TsBlock> rows, int place, byte[] bitmap) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int row = 0;
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (TsBlock block : rows) {
        Column column = block.getColumn(place);
        for (int i = 0; i < block.getPositionCount(); i++, row++) {
          if (!column.isNull(i)) {
            bitmap[row / Byte.SIZE] |= (byte) (FIRST_BIT >>> row % Byte.SIZE);
            write(out, column, i);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, Column column, int row) throws IOException {
    switch (column.getDataType()) {
      case BOOLEAN -> out.writeBoolean(column.getBoolean(row));
      case INT32, DATE -> out.writeInt(column.getInt(row));
      case INT64, TIMESTAMP -> out.writeLong(column.getLong(row));
      case FLOAT -> out.writeFloat(column.getFloat(row));
      case DOUBLE -> out.writeDouble(column.getDouble(row));
      default -> {
        byte[] text = column.getBinary(row).getValues();
        out.writeInt(text.length);
        out.write(text);
      }
    }
  }
}
