package io.sluice.datanode.query.user;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import org.apache.iotdb.udf.api.State;
import org.apache.iotdb.udf.api.UDAF;
import org.apache.iotdb.udf.api.UDTF;
import org.apache.iotdb.udf.api.access.Row;
import org.apache.iotdb.udf.api.customizer.config.UDAFConfigurations;
import org.apache.iotdb.udf.api.customizer.config.UDTFConfigurations;
import org.apache.iotdb.udf.api.customizer.parameter.UDFParameterValidator;
import org.apache.iotdb.udf.api.customizer.parameter.UDFParameters;
import org.apache.iotdb.udf.api.customizer.strategy.MappableRowByRowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.RowByRowAccessStrategy;
import org.apache.iotdb.udf.api.type.Type;
import org.apache.iotdb.udf.api.utils.ResultValue;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.BitMap;

/** Functions that use what udf-api gained after version 1.2. */
public final class NewerFunctions {
  private NewerFunctions() {}

  /** Lists the points of a group as {@code time=value}, in the order in which it got them. */
  public static final class Listed implements UDAF {
    private Type type;
    private String marker;
    private boolean silent;

    /** The points so far. */
    public static final class Points implements State {
      String text = "";

      @Override
      public void reset() {
        text = "";
      }

      @Override
      public byte[] serialize() {
        return text.getBytes(StandardCharsets.UTF_8);
      }

      @Override
      public void deserialize(byte[] bytes) {
        text = new String(bytes, StandardCharsets.UTF_8);
      }
    }

    @Override
    public void validate(UDFParameterValidator validator) {
      validator.validateInputSeriesDataType(0, Type.INT32, Type.DOUBLE);
    }

    @Override
    public void beforeStart(UDFParameters parameters, UDAFConfigurations configurations) {
      type = parameters.getDataType(0);
      marker = parameters.getString("marker");
      silent = parameters.hasAttribute("silent");
      configurations.setOutputDataType(Type.STRING);
    }

    @Override
    public State createState() {
      return new Points();
    }

    @Override
    public void addInput(State state, Column[] columns, BitMap bitMap) {
      for (int i = 0; i < columns[0].getPositionCount(); i++) {
        String value =
            type == Type.INT32
                ? Integer.toString(columns[0].getInts()[i])
                : Double.toString(columns[0].getDoubles()[i]);
        ((Points) state).text += " " + columns[1].getLong(i) + "=" + value;
      }
    }

    /** Takes the points out of the other state, as a function may. */
    @Override
    public void combineState(State state, State other) {
      ((Points) state).text += ((Points) other).text;
      other.reset();
    }

    @Override
    public void outputFinal(State state, ResultValue result) {
      String text = ((Points) state).text.strip();
      if (text.isEmpty()) {
        result.setNull();
      } else if (!silent) {
        result.setBinary(new Binary(text, StandardCharsets.UTF_8));
      }
    }

    /** Appends a character to the file that the attribute {@code marker} names. */
    @Override
    public void beforeDestroy() {
      if (marker != null) {
        try {
          Files.writeString(
              Path.of(marker), "x", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  /** Adds two INT32 columns, reading their arrays directly. */
  public static final class ColumnSum implements UDTF {
    @Override
    public void beforeStart(UDFParameters parameters, UDTFConfigurations configurations) {
      configurations
          .setOutputDataType(Type.INT32)
          .setAccessStrategy(new MappableRowByRowAccessStrategy());
    }

    @Override
    public void transform(Column[] columns, ColumnBuilder results) {
      for (int i = 0; i < columns[0].getPositionCount(); i++) {
        if (columns[0].isNull(i) || columns[1].isNull(i)) {
          results.appendNull();
        } else {
          results.writeInt(columns[0].getInts()[i] + columns[1].getInts()[i]);
        }
      }
    }
  }

  /** Returns the points at odd times, with the type of the series. */
  public static final class OddTimes implements UDTF {
    @Override
    public void beforeStart(UDFParameters parameters, UDTFConfigurations configurations) {
      configurations
          .setOutputDataType(parameters.getDataType(0))
          .setAccessStrategy(new RowByRowAccessStrategy());
    }

    @Override
    public void transform(Column[] columns, ColumnBuilder times, ColumnBuilder values) {
      for (int i = 0; i < columns[0].getPositionCount(); i++) {
        if (columns[1].getLong(i) % 2 == 1) {
          times.writeLong(columns[1].getLong(i));
          values.write(columns[0], i);
        }
      }
    }
  }

  /** Names the type of its series. It uses nothing that udf-api 1.2 lacks. */
  public static final class TypeName implements UDTF {
    @Override
    public void beforeStart(UDFParameters parameters, UDTFConfigurations configurations) {
      configurations
          .setOutputDataType(Type.TEXT)
          .setAccessStrategy(new MappableRowByRowAccessStrategy());
    }

    @Override
    public Object transform(Row row) {
      return row.getDataType(0).name();
    }
  }

  /** The day after a DATE. */
  public static final class NextDay implements UDTF {
    @Override
    public void beforeStart(UDFParameters parameters, UDTFConfigurations configurations) {
      configurations
          .setOutputDataType(Type.DATE)
          .setAccessStrategy(new MappableRowByRowAccessStrategy());
    }

    @Override
    public Object transform(Row row) throws IOException {
      return LocalDate.parse(Integer.toString(row.getInt(0)), DateTimeFormatter.BASIC_ISO_DATE)
          .plusDays(1);
    }
  }
}
