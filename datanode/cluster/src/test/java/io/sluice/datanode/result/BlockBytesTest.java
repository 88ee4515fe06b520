package io.sluice.datanode.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;
import org.apache.tsfile.read.common.block.column.IntColumn;
import org.apache.tsfile.read.common.block.column.RunLengthEncodedColumn;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

/** Bytes are those that the library would write. */
class BlockBytesTest {
  private static final List<TSDataType> TYPES =
      List.of(
          TSDataType.BOOLEAN,
          TSDataType.INT32,
          TSDataType.INT64,
          TSDataType.FLOAT,
          TSDataType.DOUBLE,
          TSDataType.TEXT);

  private final Random random = new Random(3);

  private TsBlock block() {
    List<TSDataType> types = new ArrayList<>();
    for (int i = random.nextInt(9); i > 0; i--) {
      types.add(TYPES.get(random.nextInt(TYPES.size())));
    }
    TsBlockBuilder block = new TsBlockBuilder(types);
    int nullsInTen = random.nextInt(3) * 5;
    for (int rows = random.nextInt(40); rows > 0; rows--) {
      block.getTimeColumnBuilder().writeLong(random.nextLong());
      for (int i = 0; i < types.size(); i++) {
        if (random.nextInt(10) < nullsInTen) {
          block.getColumnBuilder(i).appendNull();
        } else {
          write(types.get(i), block.getColumnBuilder(i));
        }
      }
      block.declarePosition();
    }
    return block.build();
  }

  private void write(TSDataType type, ColumnBuilder column) {
    switch (type) {
      case BOOLEAN -> column.writeBoolean(random.nextBoolean());
      case INT32 -> column.writeInt(random.nextInt());
      case INT64 -> column.writeLong(random.nextLong());
      case FLOAT -> column.writeFloat(random.nextFloat());
      case DOUBLE -> column.writeDouble(random.nextDouble());
      default ->
          column.writeBinary(new Binary("ä".repeat(random.nextInt(5)), StandardCharsets.UTF_8));
    }
  }

  @Test
  void blocksAndPartsOfThem() throws IOException {
    for (int i = 0; i < 2_000; i++) {
      TsBlock block = block();
      int from = random.nextInt(block.getPositionCount() + 1);
      TsBlock part = block.getRegion(from, random.nextInt(block.getPositionCount() - from + 1));
      assertThat(BlockBytes.of(part)).isEqualTo(new TsBlockSerde().serialize(part));
    }
  }

  @Test
  void aRepeatedValueAndDates() throws IOException {
    Column times = block().getTimeColumn();
    int rows = times.getPositionCount();
    Column one = new IntColumn(1, Optional.empty(), new int[] {7});
    Column dates = new IntColumn(rows, Optional.empty(), new int[rows], TSDataType.DATE);
    for (Column column : List.of(new RunLengthEncodedColumn(one, rows), dates)) {
      TsBlock block = new TsBlock(rows, times, column);
      assertThat(BlockBytes.of(block)).isEqualTo(new TsBlockSerde().serialize(block));
    }
  }
}
