package io.sluice.storage.rollup;

import io.sluice.storage.point.SeriesKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A series in a rollup.
 *
 * @param inputs a bit for each input that has points of the series
 * @param segments null if no input has a segment
 */
record DirectoryEntry(SeriesKey series, long inputs, Section segments) {
  boolean isIn(int input) {
    return (inputs & (1L << input)) != 0;
  }

  /** Encodes a block of entries, whose segments follow each other from {@code offset} on. */
  static byte[] encode(List<DirectoryEntry> block, long offset) throws IOException {
    var plain = new ByteArrayOutputStream();
    Varints.write(plain, offset);
    String device = "";
    long inputs = 0;
    for (DirectoryEntry entry : block) {
      Varints.writeText(plain, entry.series.device().equals(device) ? "" : entry.series.device());
      Varints.writeText(plain, entry.series.measurement());
      Varints.write(plain, entry.inputs ^ inputs);
      Varints.write(plain, entry.segments == null ? 0 : entry.segments.length());
      device = entry.series.device();
      inputs = entry.inputs;
    }
    var compressed = new ByteArrayOutputStream();
    try (var out = new DeflaterOutputStream(compressed)) {
      plain.writeTo(out);
    }
    return compressed.toByteArray();
  }

  static List<DirectoryEntry> decode(byte[] compressed) throws IOException {
    ByteBuffer in;
    try (var plain = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
      in = ByteBuffer.wrap(plain.readAllBytes());
    }
    List<DirectoryEntry> block = new ArrayList<>();
    long offset = Varints.read(in);
    String device = "";
    long inputs = 0;
    while (in.hasRemaining()) {
      String nextDevice = Varints.readText(in);
      device = nextDevice.isEmpty() ? device : nextDevice;
      var series = new SeriesKey(device, Varints.readText(in));
      inputs ^= Varints.read(in);
      int length = Varints.readInt(in);
      Section segments = length == 0 ? null : new Section(offset, length);
      offset = segments == null ? offset : segments.end();
      block.add(new DirectoryEntry(series, inputs, segments));
    }
    return block;
  }
}
