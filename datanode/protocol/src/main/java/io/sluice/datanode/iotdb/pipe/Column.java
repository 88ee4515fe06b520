package io.sluice.datanode.iotdb.pipe;

import io.sluice.common.status.StatusException;
import org.apache.tsfile.enums.TSDataType;

/** The schema of a measurement. The encoding and the compression are TsFile's numbers. */
record Column(String name, TSDataType type, byte encoding, byte compression) {
  /** Reads a MeasurementSchema, and skips its properties. */
  static Column read(WireReader in) throws StatusException {
    Column column = new Column(in.readString(), in.readType(), in.readByte(), in.readByte());
    in.readMap();
    return column;
  }
}
