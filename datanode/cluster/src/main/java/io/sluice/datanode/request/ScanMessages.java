package io.sluice.datanode.request;

import io.sluice.common.rpc.ScanReq;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Converts scan requests to and from the structs of {@code cluster.thrift}. */
public final class ScanMessages {
  private ScanMessages() {}

  public static ScanReq toWire(String region, ScanRequest request) {
    List<String> devices = new ArrayList<>(request.columns().size());
    List<String> measurements = new ArrayList<>(request.columns().size());
    for (SeriesKey column : request.columns()) {
      devices.add(column.device());
      measurements.add(column.measurement());
    }
    List<Integer> types = new ArrayList<>(request.types().size());
    for (TSDataType type : request.types()) {
      types.add((int) type.serialize());
    }
    return new ScanReq(
            region,
            devices,
            measurements,
            request.times().first(),
            request.times().last(),
            request.descending(),
            request.limitRows(),
            types)
        .setReadId(Cancellation.current().id());
  }

  /**
   * @throws IllegalArgumentException when the request is invalid
   */
  public static ScanRequest fromWire(ScanReq req) {
    int columns = req.getDevicesSize();
    if (req.getMeasurementsSize() != columns || req.getTypesSize() != columns) {
      throw new IllegalArgumentException("devices, measurements and types differ in number");
    }
    List<SeriesKey> keys = new ArrayList<>(columns);
    List<TSDataType> types = new ArrayList<>(columns);
    for (int i = 0; i < columns; i++) {
      keys.add(new SeriesKey(req.getDevices().get(i), req.getMeasurements().get(i)));
      types.add(TSDataType.deserialize(id(req.getTypes().get(i))));
    }
    return new ScanRequest(
        keys,
        types,
        new TimeRange(req.getStartTimeMs(), req.getEndTimeMs()),
        req.isDescending(),
        req.getLimit());
  }

  /** The TsFile format's code of a type, an encoding or a compression. */
  static byte id(int number) {
    if (number < Byte.MIN_VALUE || number > Byte.MAX_VALUE) {
      throw new IllegalArgumentException("no such type, encoding or compression: " + number);
    }
    return (byte) number;
  }
}
