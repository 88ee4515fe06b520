package io.sluice.common.sync;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * What a receiver needs to repeat the drop of a region. The bytes are described in {@code
 * docs/formats/sync-frames.md}.
 *
 * @param epochs of the region's log
 * @param series the measurements to delete by device, with the pipe's prefix
 */
public record DropContent(EpochHistory epochs, Map<String, List<String>> series) {
  /** The limit of the compressed content. */
  public static final int BYTES_MAX = 128 << 10;

  /** The limit of the series. */
  public static final int SERIES_MAX = 250_000;

  private static final int PLAIN_BYTES_MAX = 8 << 20;

  /** Returns the compressed bytes; empty if they would exceed a limit. */
  public Optional<ByteBuffer> encode() {
    if (series.values().stream().mapToLong(List::size).sum() > SERIES_MAX) {
      return Optional.empty();
    }
    var compressed = new ByteArrayOutputStream();
    try (var out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(compressed)))) {
      SyncBytes.write(out, epochs);
      out.writeInt(series.size());
      for (Map.Entry<String, List<String>> device : series.entrySet()) {
        out.writeUTF(device.getKey());
        out.writeInt(device.getValue().size());
        for (String measurement : device.getValue()) {
          out.writeUTF(measurement);
        }
      }
      if (out.size() > PLAIN_BYTES_MAX) {
        return Optional.empty();
      }
    } catch (UTFDataFormatException nameTooLong) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
    return compressed.size() > BYTES_MAX
        ? Optional.empty()
        : Optional.of(ByteBuffer.wrap(compressed.toByteArray()));
  }

  /**
   * Reads the bytes from a sender.
   *
   * @throws IOException if they are malformed or exceed a limit
   */
  public static DropContent decode(ByteBuffer content) throws IOException {
    byte[] compressed = new byte[content.remaining()];
    content.duplicate().get(compressed);
    try (var inflated = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
      var in = new DataInputStream(new ByteArrayInputStream(inflated.readNBytes(PLAIN_BYTES_MAX)));
      var drop = new DropContent(SyncBytes.readEpochHistory(in), readSeries(in));
      if (in.read() >= 0 || inflated.read() >= 0) {
        throw new IOException("it has bytes after its end");
      }
      return drop;
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Map<String, List<String>> readSeries(DataInput in) throws IOException {
    Map<String, List<String>> series = new LinkedHashMap<>();
    int left = SERIES_MAX;
    for (int devices = in.readInt(); devices > 0; devices--) {
      String device = in.readUTF();
      int count = in.readInt();
      if (count <= 0 || count > left) {
        throw new IOException(
            "a device has " + count + " series, and 1 to " + left + " are allowed");
      }
      left -= count;
      List<String> measurements = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        measurements.add(in.readUTF());
      }
      series.put(device, measurements);
    }
    return series;
  }
}
