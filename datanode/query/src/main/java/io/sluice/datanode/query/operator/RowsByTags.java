package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;
import org.apache.tsfile.utils.Binary;

/**
 * GROUP BY TAGS: divides each row, which has the aggregates of all groups, into one row for each
 * group, with the values of its tags first.
 */
public final class RowsByTags extends RowsOver {
  private static final int BLOCK_ROWS = 1_000;
  private static final String WITHOUT_TAG = "NULL";

  private final List<List<String>> groups;
  private final int tags;
  private final List<TSDataType> types;
  private TsBlock block;
  private int row;
  private int group;

  /**
   * @param groups the values of the tags of each, null for none
   * @param aggregates types of the columns that each group has in the rows
   */
  public RowsByTags(RowBlocks rows, List<List<String>> groups, List<TSDataType> aggregates) {
    super(rows);
    this.groups = groups;
    this.tags = groups.get(0).size();
    this.types = new ArrayList<>(Collections.nCopies(tags, TSDataType.TEXT));
    types.addAll(aggregates);
  }

  /** Of the columns: the tags and the aggregates. */
  public List<TSDataType> types() {
    return types;
  }

  @Override
  public TsBlock next() throws StatusException {
    int rowsMax = BlockSizes.rowsFitting(types.size(), BLOCK_ROWS);
    memory.resize(BlockSizes.of(rowsMax, types.size()));
    TsBlockBuilder answer = Builders.block(rowsMax, types);
    // The texts of the answer are reserved as long as the block that they came in.
    while (answer.getPositionCount() < rowsMax
        && (answer.isEmpty() || row < block.getPositionCount())
        && look()) {
      write(answer);
      group = (group + 1) % groups.size();
      row += group == 0 ? 1 : 0;
    }
    return answer.isEmpty() ? null : answer.build();
  }

  private boolean look() throws StatusException {
    if (block == null || row == block.getPositionCount()) {
      block = rows.next();
      row = 0;
    }
    return block != null;
  }

  private void write(TsBlockBuilder answer) {
    answer.getTimeColumnBuilder().writeLong(block.getTimeByIndex(row));
    for (int i = 0; i < tags; i++) {
      String value = Objects.requireNonNullElse(groups.get(group).get(i), WITHOUT_TAG);
      answer.getColumnBuilder(i).writeBinary(new Binary(value, StandardCharsets.UTF_8));
    }
    int aggregates = types.size() - tags;
    for (int i = 0; i < aggregates; i++) {
      Column values = block.getColumn(group * aggregates + i);
      if (values.isNull(row)) {
        answer.getColumnBuilder(tags + i).appendNull();
      } else {
        answer.getColumnBuilder(tags + i).write(values, row);
      }
    }
    answer.declarePosition();
  }
}
