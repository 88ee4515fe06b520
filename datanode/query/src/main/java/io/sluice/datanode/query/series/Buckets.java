package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.Order;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;

/**
 * The {@code equal_size_bucket} functions: divide a series into buckets of equal size and take a
 * sample of each.
 */
final class Buckets implements SeriesTransform {
  /** Limit of a bucket, which is kept in memory. */
  private static final double POINTS_MAX = 1_000_000;

  /** The heap for a point in the bucket, and in the arrays that a sample makes of it. */
  private static final int POINT_BYTES = 72;

  private final TSDataType type;
  private final int size;
  private final Sample sample;
  private TsBlockBuilder bucket;

  /** Computes the sample of a bucket. */
  interface Sample {
    /** Of the points it makes. */
    TSDataType type();

    /**
     * @param bucket one column without nulls, never empty
     */
    void of(TsBlock bucket, NewPoints made) throws StatusException;
  }

  /** A sample before its series is known. */
  @FunctionalInterface
  interface SampleFunction {
    Sample of(TSDataType type, Attributes attributes) throws StatusException;
  }

  private Buckets(TSDataType type, int size, Sample sample) {
    this.type = type;
    this.size = size;
    this.sample = sample;
    begin();
  }

  /**
   * @param samples points that each bucket yields; from it and the wanted proportion follows the
   *     size of buckets
   */
  static SeriesFunction of(int samples, SampleFunction function) {
    return (type, attributes) -> of(type, attributes, samples, function.of(type, attributes));
  }

  static Buckets of(TSDataType type, Attributes attributes, double samples, Sample sample)
      throws StatusException {
    if (!Order.numeric(type)) {
      throw attributes.refusal("takes numbers, not " + type);
    }
    double proportion = attributes.number("proportion", 0.1);
    if (!(proportion > 0 && proportion <= 1)) {
      throw attributes.refusal("Illegal sample proportion. proportion > 0 and proportion <= 1");
    }
    double size = Math.floor(1 / proportion) * samples;
    if (size > POINTS_MAX) {
      throw attributes.refusal(
          "allows at most a million points in a bucket. Use a greater proportion.");
    }
    return new Buckets(type, (int) size, sample);
  }

  private void begin() {
    bucket = Builders.block(Math.min(size, NewPoints.INITIAL_ROWS), List.of(type));
  }

  @Override
  public TSDataType type() {
    return sample.type();
  }

  @Override
  public void take(long timeMs, Column values, int row, NewPoints made) throws StatusException {
    bucket.getTimeColumnBuilder().writeLong(timeMs);
    bucket.getColumnBuilder(0).write(values, row);
    bucket.declarePosition();
    if (bucket.getPositionCount() == size) {
      end(made);
    }
  }

  @Override
  public void end(NewPoints made) throws StatusException {
    if (!bucket.isEmpty()) {
      sample.of(bucket.build(), made);
      begin();
    }
  }

  @Override
  public long heapBytes() {
    return (long) POINT_BYTES * bucket.getPositionCount();
  }
}
