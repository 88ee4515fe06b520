package io.sluice.storage.tsfile;

import io.sluice.storage.point.SeriesSpec;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * The definitions of the devices in a compact TsFile whose chunks do not show them. The file has
 * them as a property; see {@code docs/formats/compact-files.md}. Not thread-safe.
 */
public final class Definitions {
  /** The key of the property, which includes the version of its format. */
  public static final String PROPERTY = "sluice.definitions.1";

  /** The heap for a device or a measurement, without its name. */
  private static final int ENTRY_BYTES = 160;

  private final Map<String, Device> devices = new LinkedHashMap<>();

  /** A device, and those of its series that lack the usual encoding or compression. */
  public record Device(boolean aligned, Map<String, SeriesSpec> unusual) {
    public static Device of(boolean aligned, List<SeriesSpec> series) {
      Map<String, SeriesSpec> unusual = new TreeMap<>();
      for (SeriesSpec spec : series) {
        if (!spec.equals(usual(spec.measurement(), spec.type()))) {
          unusual.put(spec.measurement(), spec);
        }
      }
      return new Device(aligned, unusual);
    }

    /** Returns the definition of a series whose chunks have this type. */
    public SeriesSpec spec(String measurement, TSDataType type) {
      SeriesSpec listed = unusual.get(measurement);
      return listed != null && listed.type() == type ? listed : usual(measurement, type);
    }
  }

  /** This is part of the format, and must not follow a change of the defaults for new series. */
  private static SeriesSpec usual(String measurement, TSDataType type) {
    TSEncoding encoding =
        switch (type) {
          case BOOLEAN -> TSEncoding.RLE;
          case INT32, INT64, DATE, TIMESTAMP -> TSEncoding.TS_2DIFF;
          case FLOAT, DOUBLE -> TSEncoding.GORILLA;
          default -> TSEncoding.PLAIN;
        };
    return new SeriesSpec(measurement, type, encoding, CompressionType.SNAPPY);
  }

  public void add(String path, Device device) {
    devices.put(path, device);
  }

  /** Returns nothing for a device that is stored as it is defined. */
  public Optional<Device> of(String path) {
    return Optional.ofNullable(devices.get(path));
  }

  public boolean isEmpty() {
    return devices.isEmpty();
  }

  /** Returns the value of the property. */
  public String encode() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
      out.writeInt(devices.size());
      for (Map.Entry<String, Device> device : devices.entrySet()) {
        writeName(device.getKey(), out);
        out.writeBoolean(device.getValue().aligned());
        out.writeInt(device.getValue().unusual().size());
        for (SeriesSpec spec : device.getValue().unusual().values()) {
          writeName(spec.measurement(), out);
          out.write(
              new byte[] {
                spec.type().serialize(), spec.encoding().serialize(), spec.compression().serialize()
              });
        }
      }
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static void writeName(String name, DataOutputStream out) throws IOException {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /**
   * Parses the value of the property.
   *
   * @throws IllegalArgumentException if it is malformed
   * @throws IOException if the result needs more heap than {@code bytesMax}
   */
  public static Definitions decode(String property, long bytesMax) throws IOException {
    var packed = new ByteArrayInputStream(Base64.getDecoder().decode(property));
    try (var in = new DataInputStream(new BufferedInputStream(new InflaterInputStream(packed)))) {
      return new Parser(in, bytesMax).parse();
    } catch (EOFException | ZipException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static final class Parser {
    private final DataInputStream in;
    private long roomBytes;

    Parser(DataInputStream in, long roomBytes) {
      this.in = in;
      this.roomBytes = roomBytes;
    }

    Definitions parse() throws IOException {
      var definitions = new Definitions();
      Map<Device, Device> distinct = new HashMap<>();
      for (int left = in.readInt(); left > 0; left--) {
        String path = name();
        long roomBefore = roomBytes;
        Device device = device();
        if (distinct.putIfAbsent(device, device) != null) {
          roomBytes = roomBefore;
        }
        definitions.add(path, distinct.get(device));
      }
      // Reading the end verifies the checksum of the stream.
      if (in.read() >= 0) {
        throw new IllegalArgumentException("bytes follow the last device");
      }
      return definitions;
    }

    private Device device() throws IOException {
      boolean aligned = in.readBoolean();
      List<SeriesSpec> series = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        series.add(
            new SeriesSpec(
                name(),
                TSDataType.deserialize(in.readByte()),
                TSEncoding.deserialize(in.readByte()),
                CompressionType.deserialize(in.readByte())));
      }
      return Device.of(aligned, series);
    }

    private String name() throws IOException {
      int length = in.readInt();
      roomBytes -= ENTRY_BYTES + 3L * length;
      if (roomBytes < 0) {
        throw new IOException(
            "the definitions of its series do not fit in memory. Raise SLUICE_HEAP.");
      }
      return new String(in.readNBytes(length), StandardCharsets.UTF_8);
    }
  }
}
