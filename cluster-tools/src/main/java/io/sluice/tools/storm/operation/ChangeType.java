package io.sluice.tools.storm.operation;

import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Makes later writes give another type to a series that has just been deleted. */
record ChangeType(String path, TSDataType type) implements Operation {
  /** This measurement keeps its type, so the cloud's clients can always write to it. */
  static final String FIXED_MEASUREMENT = "s0";

  private static final List<TSDataType> TYPES =
      List.of(
          TSDataType.BOOLEAN,
          TSDataType.INT32,
          TSDataType.INT64,
          TSDataType.FLOAT,
          TSDataType.DOUBLE,
          TSDataType.TEXT);

  static ChangeType draw(Mix mix, String device) {
    List<String> measurements =
        mix.measurements().stream().filter(name -> !name.equals(FIXED_MEASUREMENT)).toList();
    return new ChangeType(device + "." + mix.oneOf(measurements), mix.oneOf(TYPES));
  }

  @Override
  public String describe() {
    return "write " + path + " as " + type + " from now on";
  }

  @Override
  public void run(Driver driver) {
    driver.model().changeType(path, type);
  }
}
