package io.sluice.common.sync.rows;

/**
 * Encodes the batches of one connection. Every result must reach the connection's {@link
 * RowDecoder} exactly once and in order. Not thread-safe.
 */
public final class RowEncoder {
  private final BatchModel model;

  public RowEncoder(RowFormat format) {
    model = new BatchModel(format);
  }

  /**
   * Encodes the next batch into less than 1 MB.
   *
   * @throws IllegalArgumentException if the batch outweighs {@link RowBatch#WEIGHT_MAX}; the
   *     encoder is unusable afterwards
   */
  public byte[] encode(RowBatch batch) {
    var writer = new RangeCoder.Writer();
    try {
      model.code(writer, batch.columns());
    } catch (MalformedRowsException e) {
      throw new IllegalArgumentException("The batch is too large. Use RowBatch.split.", e);
    }
    return writer.finish();
  }
}
