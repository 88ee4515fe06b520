package io.sluice.storage.rollup;

import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Writes the bytes of a {@link Rollup}. Not thread-safe. */
public final class RollupWriter {
  private static final int BLOCK_SERIES = 128;

  private final DataOutputStream out;
  private final long id;
  private final List<SealedFile> inputs;
  private final List<DirectoryEntry> block = new ArrayList<>();
  private final ByteArrayOutputStream blockIndex = new ByteArrayOutputStream();
  private String firstDevice = "";
  private int largestSeriesBytes;
  private long blockStart;
  private long offset;

  /** The series of a new rollup. */
  public interface Content {
    /** Returns at most {@link Rollup#INPUTS_MAX} files. */
    List<SealedFile> inputs();

    /** Adds every series that has a point in an input, in ascending order. */
    void addTo(RollupWriter writer) throws IOException;
  }

  private RollupWriter(OutputStream out, long id, List<SealedFile> inputs) {
    this.out = new DataOutputStream(out);
    this.id = id;
    this.inputs = inputs;
  }

  /** Returns the length that a rollup would have. */
  public static long lengthOf(Content content) throws IOException {
    return write(content, 0, OutputStream.nullOutputStream());
  }

  static long write(Content content, long id, OutputStream out) throws IOException {
    var writer = new RollupWriter(out, id, content.inputs());
    content.addTo(writer);
    return writer.finish();
  }

  /**
   * Adds the next series.
   *
   * @param holders a bit for each input that has points of the series
   * @param segments by input, with null for those that have none
   */
  public void add(SeriesKey series, long holders, byte[][] segments) throws IOException {
    long withSegment = 0;
    for (int input = 0; input < segments.length; input++) {
      withSegment |= segments[input] == null ? 0 : 1L << input;
    }
    var bytes = new ByteArrayOutputStream();
    Varints.write(bytes, holders ^ withSegment);
    for (byte[] segment : segments) {
      if (segment != null) {
        Varints.writeBytes(bytes, segment);
      }
    }
    largestSeriesBytes = Math.max(largestSeriesBytes, bytes.size());
    firstDevice = firstDevice.isEmpty() ? series.device() : firstDevice;
    block.add(
        new DirectoryEntry(series, holders, withSegment == 0 ? null : append(bytes.toByteArray())));
    if (block.size() == BLOCK_SERIES) {
      endBlock();
    }
  }

  private void endBlock() throws IOException {
    Section section = append(DirectoryEntry.encode(block, blockStart));
    SeriesKey last = block.get(block.size() - 1).series();
    Varints.writeText(blockIndex, last.device());
    Varints.writeText(blockIndex, last.measurement());
    Varints.write(blockIndex, section.offset());
    Varints.write(blockIndex, section.length());
    block.clear();
    blockStart = offset;
  }

  private long finish() throws IOException {
    if (!block.isEmpty()) {
      endBlock();
    }
    var footer = new ByteArrayOutputStream();
    Varints.write(footer, inputs.size());
    for (SealedFile input : inputs) {
      footer.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(Rollup.fingerprint(input)).array());
    }
    Varints.write(footer, largestSeriesBytes);
    Varints.writeText(footer, firstDevice);
    blockIndex.writeTo(footer);
    append(footer.toByteArray());
    out.writeLong(id);
    out.writeInt(footer.size());
    out.writeInt(Rollup.VERSION);
    return offset + Rollup.TRAILER_BYTES;
  }

  private Section append(byte[] bytes) throws IOException {
    var section = new Section(offset, bytes.length);
    out.write(bytes);
    out.writeInt(section.checksum(id, bytes));
    offset = section.end();
    return section;
  }
}
