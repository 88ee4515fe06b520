package io.sluice.datanode.query.user;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.series.NewPoints;
import io.sluice.datanode.query.series.RowTransform;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.udf.api.UDTF;
import org.apache.iotdb.udf.api.customizer.config.UDTFConfigurations;
import org.apache.iotdb.udf.api.customizer.parameter.UDFParameterValidator;
import org.apache.iotdb.udf.api.customizer.parameter.UDFParameters;
import org.apache.iotdb.udf.api.customizer.strategy.AccessStrategy.AccessStrategyType;
import org.apache.iotdb.udf.api.type.Type;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/**
 * Executes a user-defined function for one column of a query. Its exceptions become a {@link
 * StatusException}.
 */
public final class UserTransform implements RowTransform {
  private final String name;
  private final UDTF function;
  private final List<Type> types;
  private final AccessStrategyType access;
  private final TSDataType made;

  /** Null for a function that takes rows one by one. */
  private final RowWindows windows;

  private MadePoints points;

  /** A call of the function's code. */
  @FunctionalInterface
  private interface Step {
    void run() throws Exception;
  }

  private UserTransform(
      String name,
      UDTF function,
      List<Type> types,
      UDTFConfigurations configured,
      WindowRows room) {
    this.name = name;
    this.function = function;
    this.types = types;
    this.access = configured.getAccessStrategy().getAccessStrategyType();
    this.made = TSDataType.valueOf(configured.getOutputDataType().name());
    boolean single =
        access == AccessStrategyType.ROW_BY_ROW || access == AccessStrategyType.MAPPABLE_ROW_BY_ROW;
    this.windows =
        single
            ? null
            : RowWindows.of(
                configured.getAccessStrategy(),
                types,
                room,
                window -> function.transform(window, points));
  }

  /**
   * @param arguments the series, as written in the query
   * @param attributes with names as written in the query
   * @param room for windows
   * @throws StatusException when the function does not take them
   */
  public static UserTransform of(
      String name,
      UDTF function,
      List<String> arguments,
      List<TSDataType> columns,
      Map<String, String> attributes,
      ZoneId zone,
      WindowRows room)
      throws StatusException {
    List<Type> types = columns.stream().map(UserTransform::type).toList();
    UDFParameters parameters = new UDFParameters(arguments, types, attributes);
    UDTFConfigurations configured = new UDTFConfigurations(zone);
    run(
        name,
        () -> {
          function.validate(new UDFParameterValidator(parameters));
          function.beforeStart(parameters, configured);
          configured.check();
        });
    return new UserTransform(name, function, types, configured, room);
  }

  private static Type type(TSDataType type) {
    return switch (type) {
      case DATE -> Type.INT32;
      case TIMESTAMP -> Type.INT64;
      case STRING, BLOB -> Type.TEXT;
      default -> Type.valueOf(type.name());
    };
  }

  /**
   * Calls the function's code. Errors, such as an endless recursion, end the query but not the
   * node.
   */
  private static void run(String name, Step step) throws StatusException {
    try {
      step.run();
    } catch (StatusException e) {
      throw e;
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, "Function %s failed: %s".formatted(name, e), e);
    }
  }

  @Override
  public TSDataType type() {
    return made;
  }

  @Override
  public void take(long timeMs, Column[] values, int row, NewPoints into) throws StatusException {
    UserRow given = UserRow.of(timeMs, types, values, row);
    if (given.empty()) {
      return;
    }
    use(into);
    run(
        name,
        () -> {
          if (windows != null) {
            windows.take(given);
          } else if (access == AccessStrategyType.MAPPABLE_ROW_BY_ROW) {
            points.put(timeMs, function.transform(given));
          } else {
            function.transform(given, points);
          }
        });
  }

  private void use(NewPoints into) {
    if (points == null) {
      points = new MadePoints(made, into);
    }
  }

  @Override
  public void end(NewPoints into) throws StatusException {
    use(into);
    run(
        name,
        () -> {
          if (windows != null) {
            windows.end();
          }
          function.terminate(points);
        });
  }

  @Override
  public void close() {
    if (windows != null) {
      windows.close();
    }
    function.beforeDestroy();
  }
}
