package io.sluice.datanode.pipe.outgoing;

import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.region.entry.PropertyUpdateFields;
import io.sluice.storage.region.entry.SamplingFields;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The content of a PROPERTIES frame, as {@code docs/formats/sync-frames.md} describes it. */
public final class PropertyBatchBytes {
  /** Several times the size of a series with the longest possible tags and attributes. */
  static final int INFLATED_BYTES_MAX = 4 << 20;

  private PropertyBatchBytes() {}

  /** What one frame changes. */
  public record Content(List<PropertyUpdate> updates, List<SamplingUpdate> samplings) {}

  static ByteBuffer encode(Content content) throws IOException {
    var plain = new ByteArrayOutputStream();
    PropertyUpdateFields.write(new DataOutputStream(plain), content.updates());
    if (!content.samplings().isEmpty()) {
      SamplingFields.write(new DataOutputStream(plain), content.samplings());
    }
    var compressed = new ByteArrayOutputStream();
    try (var out = new DeflaterOutputStream(compressed)) {
      plain.writeTo(out);
    }
    return ByteBuffer.wrap(compressed.toByteArray());
  }

  /**
   * Decodes a batch from a sender.
   *
   * @throws IOException if it is malformed or too large
   */
  public static Content decode(ByteBuffer content) throws IOException {
    byte[] compressed = new byte[content.remaining()];
    content.duplicate().get(compressed);
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
      ByteBuffer plain = ByteBuffer.wrap(in.readNBytes(INFLATED_BYTES_MAX));
      if (in.read() >= 0) {
        throw new IOException("it has more than " + INFLATED_BYTES_MAX + " bytes");
      }
      List<PropertyUpdate> updates = PropertyUpdateFields.read(plain);
      List<SamplingUpdate> samplings =
          plain.hasRemaining() ? SamplingFields.readUpdates(plain) : List.of();
      if (plain.hasRemaining()) {
        throw new IOException("it has " + plain.remaining() + " bytes after its end");
      }
      return new Content(updates, samplings);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("it is malformed: " + e, e);
    }
  }
}
