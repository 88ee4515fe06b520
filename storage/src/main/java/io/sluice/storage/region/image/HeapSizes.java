package io.sluice.storage.region.image;

import io.sluice.storage.point.SeriesProperties;
import java.util.List;
import java.util.Map;

/**
 * Estimates the heap that parts of a schema take, with compressed object pointers. Equal
 * measurement names share one string, but the estimates assume that all names differ.
 */
final class HeapSizes {
  /** A string and its array, without the characters. */
  private static final int STRING_BYTES = 40;

  /** A series' spec and its slot in the device's table. */
  private static final int SERIES_BYTES = 40;

  /**
   * A device takes about 150 bytes in the schema. The rest is a reserve for its entries in the
   * indexes of TsFiles, which are held in memory while a file is open or being written.
   */
  private static final int DEVICE_BYTES = 440;

  /** The properties of one series, with empty maps. */
  private static final int PROPERTIES_BYTES = 240;

  /** An attribute's map entry. A tag has an entry in the tag index too. */
  private static final int ATTRIBUTE_BYTES = 40;

  private static final int TAG_BYTES = 120;

  private HeapSizes() {}

  static long ofText(String text) {
    boolean latin1 = text.chars().allMatch(c -> c <= 0xFF);
    long characterBytes = latin1 ? text.length() : 2L * text.length();
    return STRING_BYTES + (characterBytes + 7) / 8 * 8;
  }

  static long ofSeries(String measurement) {
    return SERIES_BYTES + ofText(measurement);
  }

  /** Returns the size of a device without its series. */
  static long ofDevice(String path) {
    return DEVICE_BYTES + ofText(path);
  }

  static long ofProperties(SeriesProperties properties) {
    if (properties.isEmpty()) {
      return 0;
    }
    long bytes = PROPERTIES_BYTES + ofEntries(properties.tags(), TAG_BYTES);
    for (Map<String, String> map : List.of(properties.attributes(), properties.deadband())) {
      bytes += ofEntries(map, ATTRIBUTE_BYTES);
    }
    return properties.alias() == null ? bytes : bytes + ofText(properties.alias());
  }

  private static long ofEntries(Map<String, String> map, int entryBytes) {
    long bytes = 0;
    for (Map.Entry<String, String> entry : map.entrySet()) {
      bytes += entryBytes + ofText(entry.getKey()) + ofText(entry.getValue());
    }
    return bytes;
  }
}
