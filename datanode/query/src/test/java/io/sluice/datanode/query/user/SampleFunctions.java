package io.sluice.datanode.query.user;

import org.apache.iotdb.udf.api.UDTF;
import org.apache.iotdb.udf.api.access.Row;
import org.apache.iotdb.udf.api.access.RowWindow;
import org.apache.iotdb.udf.api.collector.PointCollector;
import org.apache.iotdb.udf.api.customizer.config.UDTFConfigurations;
import org.apache.iotdb.udf.api.customizer.parameter.UDFParameterValidator;
import org.apache.iotdb.udf.api.customizer.parameter.UDFParameters;
import org.apache.iotdb.udf.api.customizer.strategy.AccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.MappableRowByRowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.RowByRowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.SessionTimeWindowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.SlidingSizeWindowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.SlidingTimeWindowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.StateWindowAccessStrategy;
import org.apache.iotdb.udf.api.type.Type;

/** Functions as users write them. */
public final class SampleFunctions {
  private SampleFunctions() {}

  /** The sum of two INT32 series where both have a point, and how many there were. */
  public static final class Adder implements UDTF {
    private int count;
    private long lastMs;

    @Override
    public void validate(UDFParameterValidator validator) throws Exception {
      validator.validateInputSeriesNumber(2).validateInputSeriesDataType(0, Type.INT32);
    }

    @Override
    public void beforeStart(UDFParameters parameters, UDTFConfigurations configurations) {
      count = parameters.getIntOrDefault("From", 0);
      configurations.setOutputDataType(Type.INT64).setAccessStrategy(new RowByRowAccessStrategy());
    }

    @Override
    public void transform(Row row, PointCollector collector) throws Exception {
      if (!row.isNull(0) && !row.isNull(1)) {
        collector.putLong(row.getTime(), (long) row.getInt(0) + row.getInt(1));
        count++;
      }
      lastMs = row.getTime();
    }

    @Override
    public void terminate(PointCollector collector) throws Exception {
      collector.putLong(lastMs + 1, count);
    }
  }

  /** One value for each row; fails at a 4. */
  public static final class Doubled implements UDTF {
    @Override
    public void beforeStart(UDFParameters parameters, UDTFConfigurations configurations) {
      configurations
          .setOutputDataType(Type.valueOf(parameters.getStringOrDefault("type", "TEXT")))
          .setAccessStrategy(new MappableRowByRowAccessStrategy());
    }

    @Override
    public Object transform(Row row) throws Exception {
      if (row.getInt(0) == 4) {
        throw new IllegalArgumentException("a 4");
      }
      return "x" + 2 * row.getInt(0);
    }
  }

  /** How many rows each window has. */
  public static final class Sizes implements UDTF {
    @Override
    public void beforeStart(UDFParameters parameters, UDTFConfigurations configurations) {
      int length = parameters.getIntOrDefault("length", 2);
      int step = parameters.getIntOrDefault("step", length);
      AccessStrategy strategy =
          switch (parameters.getString("by")) {
            case "size" -> new SlidingSizeWindowAccessStrategy(length, step);
            case "time" -> new SlidingTimeWindowAccessStrategy(length, step);
            case "session" -> new SessionTimeWindowAccessStrategy(length);
            default -> new StateWindowAccessStrategy(length);
          };
      configurations.setOutputDataType(Type.INT32).setAccessStrategy(strategy);
    }

    @Override
    public void transform(RowWindow window, PointCollector collector) throws Exception {
      collector.putInt(window.windowStartTime(), window.windowSize());
    }
  }
}
