package io.sluice.common.sync;

import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** The path and the definition of a series, as a receiver lists it for FETCH PIPE. */
public record StoredSeries(
    String device,
    String measurement,
    boolean aligned,
    TSDataType type,
    TSEncoding encoding,
    CompressionType compression) {
  /** Returns the same series in another device. */
  public StoredSeries withDevice(String other) {
    return new StoredSeries(other, measurement, aligned, type, encoding, compression);
  }

  /** Returns the full path, by which lists of series are ordered. */
  public String path() {
    return device + "." + measurement;
  }

  // A sender looks up each series of each batch. The generated methods are slow without the
  // optimizing compiler, which an edge lacks.
  @Override
  public boolean equals(Object other) {
    return other instanceof StoredSeries that
        && device.equals(that.device)
        && measurement.equals(that.measurement)
        && aligned == that.aligned
        && type == that.type
        && encoding == that.encoding
        && compression == that.compression;
  }

  @Override
  public int hashCode() {
    return 1_000_003 * device.hashCode() + measurement.hashCode();
  }
}
