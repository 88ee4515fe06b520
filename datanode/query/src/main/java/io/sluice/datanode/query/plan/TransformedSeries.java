package io.sluice.datanode.query.plan;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.datanode.query.operator.ProjectedRows;
import io.sluice.datanode.query.operator.TransformedRows;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.datanode.query.series.RowFunction;
import io.sluice.datanode.query.series.RowTransform;
import io.sluice.datanode.query.series.SeriesFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.read.MergedRows;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/**
 * Rows with series and functions of series. A function may give points at other times than its
 * series, and only after reading further, so each function reads its series by itself.
 */
final class TransformedSeries implements RowSource {
  /** The heap for a function with its own scan, besides points. */
  private static final int FUNCTION_BYTES = 4 << 10;

  private final Scans scans;
  private final Scans.Scan scan;
  private final ExpressionCompiler compiler;
  private final Map<Expression, ColumnExpression> known = new HashMap<>();

  /** Types of all columns, in their order. */
  private final List<TSDataType> types = new ArrayList<>();

  /** Columns that are no functions of series, and their positions. */
  private final List<ColumnExpression> plain = new ArrayList<>();

  private final List<Integer> plainPlaces = new ArrayList<>();
  private final List<Made> made = new ArrayList<>();

  /** The column of a function. */
  private record Made(
      String name,
      int place,
      RowSource source,
      List<ColumnExpression> series,
      RowTransform transform) {}

  TransformedSeries(Scans scans) {
    this.scans = scans;
    this.scan = scans.scan();
    this.compiler = new ExpressionCompiler(this::column, scans.userCalls());
  }

  /** Whether an expression has a function of series. */
  static boolean in(Expression expression) {
    return is(expression) || expression.parts().stream().anyMatch(TransformedSeries::in);
  }

  /**
   * Whether a call is a function of series, built in or user-defined: all but functions of rows.
   */
  static boolean is(Expression expression) {
    return expression instanceof Expression.Call call
        && !ScalarFunctions.ofRows(call.name())
        && !AggregateCalls.is(call);
  }

  @Override
  public ExpressionCompiler compiler() {
    return compiler;
  }

  private ColumnExpression column(Expression expression) throws StatusException {
    if (!known.containsKey(expression)) {
      ColumnExpression column = null;
      if (expression instanceof Expression.Series || scans.earlierRows(expression).isPresent()) {
        column = plain(scan.compiler().compile(expression));
      } else if (is(expression)) {
        column = made((Expression.Call) expression);
      }
      known.put(expression, column);
    }
    return known.get(expression);
  }

  private ColumnExpression plain(ColumnExpression scanned) {
    if (scanned.type() == TSDataType.UNKNOWN) {
      return scanned;
    }
    plain.add(scanned);
    plainPlaces.add(types.size());
    return next(scanned.type());
  }

  private ColumnExpression made(Expression.Call call) throws StatusException {
    Reservation.current().add(FUNCTION_BYTES);
    List<Expression> given = Constants.columns(call);
    RowSource source = RowSource.of(given, scans);
    List<ColumnExpression> series = new ArrayList<>();
    for (Expression one : given) {
      series.add(source.compiler().compile(one));
    }
    boolean missing = series.stream().anyMatch(one -> one.type() == TSDataType.UNKNOWN);
    if (missing) {
      scans.userCalls().requireKnown(call.name());
      return Constant.missing();
    }
    RowTransform transform = transform(call, series);
    readBeside(call);
    made.add(new Made(call.name(), types.size(), source, series, transform));
    return next(transform.type());
  }

  private RowTransform transform(Expression.Call call, List<ColumnExpression> series)
      throws StatusException {
    List<TSDataType> types = series.stream().map(ColumnExpression::type).toList();
    RowFunction builtIn = SeriesFunctions.named(call.name());
    if (builtIn != null) {
      return builtIn.of(types, Constants.attributes(call, scans.timeBase()));
    }
    return scans.userCalls().transform(call, types);
  }

  /**
   * Reads a function's series for the other columns too, which need a row for each of its points.
   */
  private void readBeside(Expression part) throws StatusException {
    if (part instanceof Expression.Series) {
      scan.compiler().compile(part);
    }
    for (Expression inner : part.parts()) {
      readBeside(inner);
    }
  }

  private ColumnExpression next(TSDataType type) {
    types.add(type);
    return new InputColumn(types.size() - 1, type);
  }

  @Override
  public RowBlocks open(boolean descending, long limitRows) throws StatusException {
    List<MergedRows.Input> inputs = new ArrayList<>();
    try {
      if (!plain.isEmpty()) {
        RowBlocks rows = new ProjectedRows(scan.open(false, 0), plain);
        inputs.add(new MergedRows.Input(rows, plainPlaces));
      }
      for (Made one : made) {
        RowBlocks rows = one.source().open(false, 0);
        inputs.add(
            new MergedRows.Input(
                scans
                    .profile()
                    .measure(
                        "Function " + one.name(),
                        new TransformedRows(rows, one.series(), one.transform())),
                List.of(one.place())));
      }
    } catch (StatusException | RuntimeException | Error e) {
      inputs.forEach(input -> input.rows().close());
      throw e;
    }
    return scans
        .profile()
        .measure("Merge by time", new MergedRows(inputs, types, false, ReadOptions.DEFAULT));
  }
}
