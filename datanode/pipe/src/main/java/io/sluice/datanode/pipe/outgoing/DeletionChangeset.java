package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.entry.DeletionFields;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * A deletion as the bytes of a changeset: {@code docs/formats/deletion-changeset.md}. Stateless.
 */
public final class DeletionChangeset {
  private static final int MAGIC = 0x534C5544;
  private static final short VERSION = 1;
  private static final int HEADER_BYTES = 8;
  private static final short KIND_UNSTATED = 0;

  private DeletionChangeset() {}

  /** Encodes a deletion. */
  public static byte[] bytes(Deletion deletion) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeInt(MAGIC);
      out.writeShort(VERSION);
      out.writeShort(deletion.series() ? KIND_UNSTATED : deletion.effect().kind().code());
      DeletionFields.write(out, deletion);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
    return bytes.toByteArray();
  }

  /**
   * @param bytes all of them, with a verified checksum
   * @throws IOException when they are malformed or of another version
   */
  public static Deletion read(byte[] bytes) throws IOException {
    return read(bytes, Long.MIN_VALUE);
  }

  /**
   * Decodes the deletion of a pipe. A sender before version 0.5.0 does not state its meaning, and
   * replaces a missing lower limit with the pipe's start time.
   */
  public static Deletion read(byte[] bytes, long startTime) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (in.remaining() < HEADER_BYTES || in.getInt() != MAGIC) {
      throw new IOException("it is no deletion");
    }
    short version = in.getShort();
    short kind = in.getShort();
    if (version != VERSION) {
      throw new IOException(
          "a deletion of format version " + version + ", this program reads " + VERSION);
    }
    try {
      Deletion deletion = DeletionFields.read(in);
      if (in.hasRemaining()) {
        throw new IOException(in.remaining() + " bytes behind a deletion");
      }
      // Senders before version 0.3.0 limit the deletion of a series to the times of their pipe.
      if (deletion.series()) {
        return new Deletion(TimeRange.ALL, true, deletion.devices());
      }
      TimeRange range = deletion.range();
      TimeRange stated =
          range.first() == startTime ? new TimeRange(Long.MIN_VALUE, range.last()) : range;
      return deletion.with(
          (kind == KIND_UNSTATED
                  ? DeletionEffect.Kind.of(stated)
                  : DeletionEffect.Kind.ofCode(kind))
              .over(range));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("a deletion that cannot be read", e);
    }
  }
}
