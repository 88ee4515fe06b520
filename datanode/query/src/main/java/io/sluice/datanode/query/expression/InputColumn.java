package io.sluice.datanode.query.expression;

import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * A column of the block.
 *
 * @param place which value column
 */
public record InputColumn(int place, TSDataType type) implements ColumnExpression {
  @Override
  public Column evaluate(TsBlock rows) {
    return rows.getColumn(place);
  }
}
