package io.sluice.datanode.query.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group's result does not depend on the parts it was taken in by. */
class AccumulatorsTest {
  private static final int ROWS = 60;
  private static final Attributes NONE = new Attributes("f", Map.of(), TimeBase.UTC_MS);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "count",
        "sum",
        "avg",
        "min_time",
        "max_time",
        "time_duration",
        "min_value",
        "max_value",
        "extreme",
        "first_value",
        "last_value",
        "mode",
        "count_if",
        "max_by",
        "min_by",
        "stddev",
        "var_pop"
      })
  void partsMakeTheSameResultAsTheWhole(String name) throws Exception {
    Random random = new Random(name.hashCode());
    for (int round = 0; round < 50; round++) {
      TsBlock rows = rows(random, name.equals("count_if"));
      List<TSDataType> types = new ArrayList<>();
      types.add(name.equals("count_if") ? TSDataType.BOOLEAN : TSDataType.INT32);
      if (name.endsWith("_by")) {
        types.add(TSDataType.DOUBLE);
      } else {
        rows = new TsBlock(ROWS, rows.getTimeColumn(), rows.getColumn(0));
      }
      Aggregation aggregation = AggregateFunctions.named(name).of(types, NONE);
      Accumulator whole = aggregation.accumulators().get();
      add(whole, rows, 0, ROWS);
      Accumulator merged = aggregation.accumulators().get();
      for (int from = 0; from < ROWS; ) {
        int to = Math.min(ROWS, from + 1 + random.nextInt(20));
        Accumulator part = aggregation.accumulators().get();
        add(part, rows, from, (from + to) / 2);
        add(part, rows, (from + to) / 2, to);
        merged.merge(part);
        from = to;
      }
      assertSame(result(merged, aggregation.type()), result(whole, aggregation.type()));
    }
  }

  /** But for the last digits of what was divided on its way. */
  private static void assertSame(Object one, Object other) {
    if (one instanceof Double number) {
      assertThat(number).isCloseTo((Double) other, within(1e-12));
    } else {
      assertThat(one).isEqualTo(other);
    }
  }

  private static void add(Accumulator group, TsBlock rows, int from, int to)
      throws StatusException {
    group.add(rows.getTimeColumn(), rows.getValueColumns(), from, to);
  }

  private static TsBlock rows(Random random, boolean truths) {
    TSDataType first = truths ? TSDataType.BOOLEAN : TSDataType.INT32;
    TsBlockBuilder rows = new TsBlockBuilder(List.of(first, TSDataType.DOUBLE));
    for (int row = 0; row < ROWS; row++) {
      rows.getTimeColumnBuilder().writeLong(row * 3L);
      if (random.nextInt(4) == 0) {
        rows.getColumnBuilder(0).appendNull();
      } else if (truths) {
        rows.getColumnBuilder(0).writeBoolean(random.nextBoolean());
      } else {
        rows.getColumnBuilder(0).writeInt(random.nextInt(9) - 4);
      }
      rows.getColumnBuilder(1).writeDouble(random.nextInt(5) == 0 ? Double.NaN : random.nextInt(5));
      rows.declarePosition();
    }
    return rows.build();
  }

  private static Object result(Accumulator group, TSDataType type) throws Exception {
    TsBlockBuilder results = new TsBlockBuilder(1, List.of(type));
    group.write(results.getColumnBuilder(0));
    Column column = results.getColumnBuilder(0).build();
    return column.isNull(0) ? null : column.getObject(0);
  }
}
