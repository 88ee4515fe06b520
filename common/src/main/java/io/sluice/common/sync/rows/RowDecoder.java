package io.sluice.common.sync.rows;

import java.util.List;

/**
 * Decodes what the {@link RowEncoder} of one connection produced. Any input costs bounded time and
 * memory. The bytes carry no checksum, so corrupt ones may also decode to other points, and the
 * caller must validate names and values like those of any peer. Not thread-safe.
 */
public final class RowDecoder {
  private final BatchModel model;
  private boolean failed;

  public RowDecoder(RowFormat format) {
    model = new BatchModel(format);
  }

  /**
   * Decodes the next batch, whose weight is at most {@link RowBatch#WEIGHT_MAX}.
   *
   * @throws MalformedRowsException if this or an earlier batch was malformed; close the connection
   */
  public RowBatch decode(byte[] bytes) throws MalformedRowsException {
    if (failed) {
      throw new MalformedRowsException("an earlier batch of this connection was malformed");
    }
    failed = true;
    var reader = new RangeCoder.Reader(bytes);
    var batch = new RowBatch(model.code(reader, List.of()));
    reader.finish();
    failed = false;
    return batch;
  }
}
