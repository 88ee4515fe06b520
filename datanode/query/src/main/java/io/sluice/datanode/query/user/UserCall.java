package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.query.expression.Builders;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.udf.api.UDAF;
import org.apache.iotdb.udf.api.UDF;
import org.apache.iotdb.udf.api.UDTF;
import org.apache.iotdb.udf.api.customizer.config.UDAFConfigurations;
import org.apache.iotdb.udf.api.customizer.config.UDFConfigurations;
import org.apache.iotdb.udf.api.customizer.config.UDTFConfigurations;
import org.apache.iotdb.udf.api.customizer.parameter.UDFParameterValidator;
import org.apache.iotdb.udf.api.customizer.parameter.UDFParameters;
import org.apache.iotdb.udf.api.type.Type;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.column.TimeColumn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One instance of a user-defined function, for one call in a query. All of the function's code runs
 * through this class, which turns its exceptions into a {@link StatusException}. Not thread-safe.
 */
public final class UserCall {
  private static final Logger LOG = LoggerFactory.getLogger(UserCall.class);

  private final String name;
  private final UDF function;
  private final List<TSDataType> columns;
  private final UDFParameters parameters;
  private boolean destroyed;

  /** A call of the function's code. */
  @FunctionalInterface
  interface Step {
    void run() throws Exception;
  }

  /**
   * Binds a function to its arguments.
   *
   * @param arguments as written in the query
   * @param attributes with names as written in the query
   */
  public UserCall(
      String name,
      UserFunctions.Instance instance,
      List<String> arguments,
      List<TSDataType> columns,
      Map<String, String> attributes,
      TimePrecision precision) {
    this.name = name;
    this.function = instance.function();
    this.columns = columns;
    List<Type> types =
        columns.stream()
            .map(
                type -> Type.valueOf((instance.olderTypes() ? Builders.stored(type) : type).name()))
            .toList();
    this.parameters =
        new UDFParameters(
            arguments, types, attributes, Map.of("timestampPrecision", precision.word()));
  }

  public UDF function() {
    return function;
  }

  /** The types of the arguments as the function sees them. */
  List<Type> types() {
    return parameters.getDataTypes();
  }

  /** Lets a function of series check its arguments and choose its result and its windows. */
  public UDTFConfigurations startTransform(ZoneId zone) throws StatusException {
    UDTFConfigurations configured = new UDTFConfigurations(zone);
    start(configured, () -> ((UDTF) function).beforeStart(parameters, configured));
    return configured;
  }

  /** Lets an aggregate function check its arguments and choose its result. */
  UDAFConfigurations startAggregate() throws StatusException {
    UDAFConfigurations configured = new UDAFConfigurations();
    start(configured, () -> ((UDAF) function).beforeStart(parameters, configured));
    return configured;
  }

  private void start(UDFConfigurations configured, Step beforeStart) throws StatusException {
    run(
        () -> {
          function.validate(new UDFParameterValidator(parameters));
          beforeStart.run();
          configured.check();
          if (configured.getOutputDataType() == Type.OBJECT) {
            throw new IllegalArgumentException("the result type OBJECT is not supported");
          }
        });
  }

  static TSDataType resultType(UDFConfigurations configured) {
    return TSDataType.valueOf(configured.getOutputDataType().name());
  }

  /** Whether the function has its own {@code transform} method with these parameters. */
  boolean overridesTransform(Class<?>... parameterTypes) throws StatusException {
    try {
      return function.getClass().getMethod("transform", parameterTypes).getDeclaringClass()
          != UDTF.class;
    } catch (NoSuchMethodException | LinkageError e) {
      throw failure(e);
    }
  }

  /** Returns the rows from {@code from} to before {@code to} in which any argument has a value. */
  static int[] rowsWithValues(Column[] values, int from, int to) {
    int[] rows = new int[to - from];
    int count = 0;
    for (int row = from; row < to; row++) {
      for (Column column : values) {
        if (!column.isNull(row)) {
          rows[count++] = row;
          break;
        }
      }
    }
    return Arrays.copyOf(rows, count);
  }

  /**
   * Copies rows into the columns that the API passes: one for each argument, and then the times.
   * Functions read the arrays of columns directly, so these must not be views of other columns.
   */
  Column[] columns(Column times, Column[] values, int[] rows) {
    Column[] copies = new Column[values.length + 1];
    for (int i = 0; i < values.length; i++) {
      ColumnBuilder copy = Builders.column(rows.length, columns.get(i));
      for (int row : rows) {
        if (values[i].isNull(row)) {
          copy.appendNull();
        } else {
          copy.write(values[i], row);
        }
      }
      copies[i] = copy.build();
    }
    copies[values.length] =
        new TimeColumn(rows.length, Arrays.stream(rows).mapToLong(times::getLong).toArray());
    return copies;
  }

  /**
   * Runs the function's code. Errors, such as an endless recursion, end the query but not the node.
   */
  void run(Step step) throws StatusException {
    try {
      step.run();
    } catch (StatusException e) {
      throw e;
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      throw failure(e);
    }
  }

  private StatusException failure(Throwable cause) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR, "Function %s failed: %s".formatted(name, cause), cause);
  }

  /**
   * Builds a column that the function has filled, which must have the expected number of values.
   */
  Column results(ColumnBuilder filled, int expected) throws StatusException {
    Column results = filled.build();
    if (results.getPositionCount() != expected) {
      throw failure(
          new IllegalStateException(
              "it wrote %d values instead of %d".formatted(results.getPositionCount(), expected)));
    }
    return results;
  }

  /** Tells the function, once, that it is no longer needed. */
  public void destroy() {
    if (destroyed) {
      return;
    }
    destroyed = true;
    try {
      run(function::beforeDestroy);
    } catch (StatusException e) {
      LOG.warn("a user-defined function failed in beforeDestroy", e);
    }
  }
}
