package io.sluice.datanode.task;

import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The rows of a task's answer. Immutable; the blocks can be read repeatedly.
 *
 * @param columns in the order of the blocks' columns
 */
public record TaskResult(List<Column> columns, List<TsBlock> blocks) {
  public TaskResult {
    columns = List.copyOf(columns);
    blocks = List.copyOf(blocks);
  }

  public record Column(String name, TSDataType type) {}
}
