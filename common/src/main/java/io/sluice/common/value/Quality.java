package io.sluice.common.value;

import io.sluice.common.path.PathPattern;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The series that say whether values can be trusted. The numbers are those of Sparkplug. */
public final class Quality {
  /** The name of the series that says whether a source is connected. */
  public static final String ONLINE = "@online";

  /** The name of the series whose last point says how far a collector has come. */
  public static final String SEQUENCE = "@sequence";

  /** The name of the series whose bad qualities end all values at and below its device. */
  public static final String SHARED = "@quality";

  /** The names of the series that describe all series at and below their device. */
  public static final List<String> OF_SOURCES = List.of(ONLINE, SEQUENCE, SHARED);

  /** Follows the name of a series in the name of its qualities. */
  public static final String SUFFIX = "@quality";

  /** The key of a login's configuration that adds these series to the results of queries. */
  public static final String EXPORT_OPTION = "sluice_export_gaps";

  public static final int BAD = 0;
  public static final int UNCERTAIN = 64;
  public static final int GOOD = 192;
  public static final int STALE = 500;

  /** The codes with which a value is unknown. They are part of the meaning of stored data. */
  private static final List<Codes> UNKNOWN =
      List.of(
          new Codes(BAD, BAD),
          // OPC DA and Ignition 7: bad, and "last usable value". For Ignition 8, 1 and 2 are good.
          new Codes(3, 63),
          new Codes(68, 71),
          // Ignition 8 without the bits of its level: "last known value" and "initial value".
          new Codes(257, 258),
          // STALE and Ignition's faults, but not "provisional" (320) and "write pending" (700).
          new Codes(300, 319),
          new Codes(321, 699),
          new Codes(701, 1_023),
          // Ignition 8: "last known value" and "initial value".
          new Codes(0x4000_0101, 0x4000_0102),
          // OPC UA: "no communication", "last usable value" and "initial value", with any flags.
          new Codes(0x408F_0000, 0x4090_FFFF),
          new Codes(0x4092_0000, 0x4092_FFFF),
          // The highest bit marks Bad and Error in OPC UA and Ignition 8, also as a sign.
          new Codes(0x8000_0000L, 0xFFFF_FFFFL),
          new Codes(Integer.MIN_VALUE, -1));

  private record Codes(double first, double last) {}

  private Quality() {}

  /**
   * Returns the measurement that has the qualities of another. A number needs backquotes, but the
   * name of its qualities has none.
   */
  public static String measurementOf(String measurement) {
    if (!measurement.endsWith("`")) {
      return measurement + SUFFIX;
    }
    String name = PathPattern.nameOf(measurement) + SUFFIX;
    return PathPattern.plain(name)
        ? name
        : measurement.substring(0, measurement.length() - 1) + SUFFIX + "`";
  }

  /** Reverses {@link #measurementOf}. Returns an empty text for any other measurement. */
  public static String subjectOf(String measurement) {
    if (measurement.endsWith(SUFFIX + "`")) {
      return measurement.substring(0, measurement.length() - SUFFIX.length() - 1) + "`";
    }
    String name =
        measurement.endsWith(SUFFIX)
            ? measurement.substring(0, measurement.length() - SUFFIX.length())
            : "";
    return name.isEmpty() || PathPattern.plain(name) ? name : "`" + name + "`";
  }

  /** Returns whether a measurement describes all series at and below its device. */
  public static boolean isOfSource(String measurement) {
    return OF_SOURCES.contains(measurement);
  }

  /** Returns whether a measurement is one of these series. */
  public static boolean isReserved(String measurement) {
    return isOfSource(measurement)
        || measurement.endsWith(SUFFIX)
        || measurement.endsWith(SUFFIX + "`");
  }

  /**
   * Returns whether a pattern that matches a series also selects it. A wildcard selects these
   * series only if it has their {@code @}.
   */
  public static boolean isSelectedBy(PathPattern pattern, String measurement) {
    return !isReserved(measurement)
        || pattern.lastNode().contains("@")
        || !pattern.isWildcard(pattern.nodes().size() - 1);
  }

  /** Returns the paths of a measurement at a device and at each level above it, nearest first. */
  public static Stream<String> pathsAbove(String device, String measurement) {
    List<String> nodes = PathPattern.split(device);
    return IntStream.iterate(nodes.size(), size -> size > 1, size -> size - 1)
        .mapToObj(size -> String.join(".", nodes.subList(0, size)) + "." + measurement);
  }

  /** Returns the paths at which a {@link #SHARED} quality applies to a series. */
  public static Stream<String> sharedBy(String device, String measurement) {
    return isReserved(measurement) ? Stream.empty() : pathsAbove(device, SHARED);
  }

  /** Returns whether a value is unknown with a quality. */
  public static boolean isUnknown(double quality) {
    return includesUnknown(quality, quality);
  }

  /** Returns whether a range of qualities includes one with which a value is unknown. */
  public static boolean includesUnknown(double least, double greatest) {
    if (least == GOOD && greatest == GOOD) {
      return false;
    }
    for (Codes codes : UNKNOWN) {
      if (least <= codes.last && codes.first <= greatest) {
        return true;
      }
    }
    return false;
  }
}
