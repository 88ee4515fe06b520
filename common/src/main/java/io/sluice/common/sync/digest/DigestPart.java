package io.sluice.common.sync.digest;

import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Some series of one device, whose rows are compared as rows.
 *
 * @param device its path
 * @param measurements in the order in which they are hashed; one that does not exist has no points
 * @param types for each measurement, the type as which its values are hashed if that does not
 *     change them; empty to hash the stored types
 */
public record DigestPart(String device, List<String> measurements, List<TSDataType> types) {
  public DigestPart {
    measurements = List.copyOf(measurements);
    types = List.copyOf(types);
    if (!types.isEmpty() && types.size() != measurements.size()) {
      throw new IllegalArgumentException(
          types.size() + " types for " + measurements.size() + " series");
    }
  }

  /** Creates a part whose values are hashed with their stored types. */
  public DigestPart(String device, List<String> measurements) {
    this(device, measurements, List.of());
  }

  /** Returns this part for a receiver before protocol version 5. */
  public DigestPart withoutTypes() {
    return new DigestPart(device, measurements);
  }

  /** Its length, compared with {@link DigestLimits#CHARS_MAX}. */
  public int chars() {
    return device.length() + measurements.stream().mapToInt(String::length).sum();
  }
}
