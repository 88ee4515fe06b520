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
}
