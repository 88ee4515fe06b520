package io.sluice.common.sync.frame;

import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.RowDecoder;
import io.sluice.common.sync.rows.RowEncoder;
import io.sluice.common.sync.rows.SeriesPoints;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The content of a changeset of rows: encoded batches, each preceded by its length. The content is
 * cut into frames of limited size.
 */
public final class RowContent {
  /** The greatest weight of the batches of one changeset. */
  public static final int WEIGHT_MAX = 8 << 20;

  /** A receiver applies waiting changesets together up to this weight. */
  public static final int JOINED_WEIGHT_MAX = 4 << 20;

  /** A sender begins no changeset while this many bytes of rows are not acknowledged. */
  public static final int WINDOW_BYTES = 256 << 10;

  /** The most that a receiver holds for one session: the window and the largest changeset. */
  public static final int UNAPPLIED_BYTES_MAX = 2 * WINDOW_BYTES + 2 * WEIGHT_MAX;

  static final int PART_BYTES = 32 << 10;

  private RowContent() {}

  /** Cuts points into batches. Returns nothing if they are too large for one changeset of rows. */
  public static Optional<List<RowBatch>> batches(List<SeriesPoints> columns) {
    return RowBatch.split(columns).filter(batches -> weight(batches) <= WEIGHT_MAX);
  }

  private static long weight(List<RowBatch> batches) {
    return batches.stream().mapToLong(RowBatch::weight).sum();
  }

  /** Encodes the rows of (start, end]. All frames must be sent, because the encoder has changed. */
  public static List<Frame.FromSender> encode(
      RowEncoder encoder, long start, long end, long epoch, List<RowBatch> batches)
      throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    for (RowBatch batch : batches) {
      RowsBody.writeBytes(out, ByteBuffer.wrap(encoder.encode(batch)));
    }
    byte[] content = bytes.toByteArray();
    List<Frame.FromSender> frames = new ArrayList<>(1);
    int from = 0;
    for (; content.length - from > PART_BYTES; from += PART_BYTES) {
      frames.add(new Frame.RowPart(ByteBuffer.wrap(content, from, PART_BYTES)));
    }
    ByteBuffer last = ByteBuffer.wrap(content, from, content.length - from);
    frames.add(new Frame.RowRange(start, end, epoch, (int) weight(batches), last));
    return frames;
  }

  /**
   * Decodes the content of one changeset.
   *
   * @throws IOException if it is malformed, or outweighs the announced weight
   */
  public static List<SeriesPoints> decode(RowDecoder decoder, byte[] content, int weight)
      throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(content));
    List<SeriesPoints> columns = new ArrayList<>();
    long weightLeft = weight;
    while (in.available() > 0) {
      RowBatch batch = decoder.decode(RowsBody.readBytes(in, in.available() - 1));
      weightLeft -= batch.weight();
      if (weightLeft < 0 || batch.columns().isEmpty()) {
        throw new IOException("the rows do not have the announced size");
      }
      columns.addAll(batch.columns());
    }
    return columns;
  }
}
