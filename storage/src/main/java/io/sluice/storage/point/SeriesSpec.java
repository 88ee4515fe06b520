package io.sluice.storage.point;

import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** A measurement of some device and how its points are stored. */
public record SeriesSpec(
    String measurement, TSDataType type, TSEncoding encoding, CompressionType compression) {
  /** Returns an equal spec that shares its name with all other series of that measurement. */
  @SuppressWarnings("ReferenceEquality")
  public SeriesSpec interned() {
    String shared = measurement.intern();
    return shared == measurement ? this : new SeriesSpec(shared, type, encoding, compression);
  }

  /** Returns this spec with another type. */
  public SeriesSpec withType(TSDataType other) {
    return new SeriesSpec(measurement, other, encoding, compression);
  }
}
