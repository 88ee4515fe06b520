package io.sluice.datanode.query.scalar;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.storage.read.BlockSizes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * {@code concat(s1, s2, 'target1'='a')}: joins the texts of a row, without missing ones, with the
 * targets behind or before them; null where all texts are missing.
 */
record Concatenation(List<ColumnExpression> texts, String before, String behind)
    implements ColumnExpression {
  static ColumnExpression of(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    for (ColumnExpression argument : arguments) {
      Arguments.requireText(argument, attributes);
    }
    String targets =
        new TreeMap<>(attributes.byKey())
            .entrySet().stream()
                .filter(one -> one.getKey().startsWith("target"))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining());
    boolean first = attributes.truth("series_behind", false);
    return new Concatenation(arguments, first ? targets : "", first ? "" : targets);
  }

  @Override
  public TSDataType type() {
    return TSDataType.TEXT;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column[] columns = ColumnExpression.evaluate(texts, rows);
    ColumnBuilder joined = Builders.column(rows.getPositionCount(), type());
    for (int row = 0; row < rows.getPositionCount(); row++) {
      long length = 0;
      for (Column column : columns) {
        length += BlockSizes.ofText(column, row);
      }
      if (length == 0) {
        joined.appendNull();
        continue;
      }
      try (Reservation building = Reservation.open()) {
        building.add(Builders.BUILDING_BYTES_PER_CHAR * length);
        joined.writeBinary(Builders.text(join(columns, row)));
      }
    }
    return joined.build();
  }

  private String join(Column[] columns, int row) {
    StringBuilder text = new StringBuilder(before);
    for (Column column : columns) {
      if (!column.isNull(row)) {
        text.append(column.getBinary(row).getStringValue(StandardCharsets.UTF_8));
      }
    }
    return text.append(behind).toString();
  }
}
