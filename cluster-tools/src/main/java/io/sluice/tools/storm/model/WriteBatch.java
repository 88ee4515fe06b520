package io.sluice.tools.storm.model;

import java.util.List;

/** The rows of one write: each column has a value at every timestamp of {@code times}. */
public record WriteBatch(String device, List<Column> columns, Interval times, long ticksPerTime) {
  /** Describes rows for a cluster with the precision of the model. */
  public WriteBatch(String device, List<Column> columns, Interval times) {
    this(device, columns, times, 1);
  }

  /** Returns the timestamp that the cluster stores for one of the model. */
  public long stored(long time) {
    return time * ticksPerTime;
  }

  /** The first letters of the last path node of every aligned device. */
  public static final String ALIGNED_PREFIX = "aligned";

  /** One measurement and its values. */
  public record Column(String measurement, WriteVersion version) {}

  /** Returns whether the device is aligned, which follows from its name. */
  public boolean aligned() {
    return device.startsWith(ALIGNED_PREFIX, device.lastIndexOf('.') + 1);
  }

  /** Returns the full path of a column's series. */
  public String series(Column column) {
    return device + "." + column.measurement();
  }
}
