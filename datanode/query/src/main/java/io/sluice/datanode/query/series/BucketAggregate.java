package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.aggregate.Attributes;
import java.util.List;
import java.util.Locale;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** {@code equal_size_bucket_agg_sample}: one value for a bucket, at the time of its first point. */
record BucketAggregate(TSDataType type, Result result) implements Buckets.Sample {
  /** Writes the value of a bucket. */
  @FunctionalInterface
  interface Result {
    void write(TsBlock bucket, ColumnBuilder value) throws StatusException;
  }

  static BucketAggregate of(TSDataType type, Attributes attributes) throws StatusException {
    String given = attributes.get("type") == null ? "avg" : attributes.get("type");
    return switch (given.toLowerCase(Locale.ROOT)) {
      case "avg" -> aggregate("avg", type, attributes);
      case "min" -> aggregate("min_value", type, attributes);
      case "max" -> aggregate("max_value", type, attributes);
      case "extreme" -> aggregate("extreme", type, attributes);
      case "sum" -> new BucketAggregate(type, (bucket, value) -> sum(type, bucket, value));
      case "variance" -> aggregate("var_pop", type, attributes);
      default ->
          throw attributes.refusal(
              "Illegal aggregation method. Aggregation type should be avg, min, max, sum, extreme,"
                  + " variance.");
    };
  }

  private static BucketAggregate aggregate(String name, TSDataType type, Attributes attributes)
      throws StatusException {
    Aggregation aggregation = AggregateFunctions.named(name).of(List.of(type), attributes);
    return new BucketAggregate(
        aggregation.type(),
        (bucket, value) -> {
          Accumulator group = aggregation.accumulators().get();
          group.add(bucket.getTimeColumn(), bucket.getValueColumns(), 0, bucket.getPositionCount());
          group.write(value);
        });
  }

  /** Of the series' own type. */
  private static void sum(TSDataType type, TsBlock bucket, ColumnBuilder value)
      throws StatusException {
    Column values = bucket.getColumn(0);
    long whole = 0;
    double fraction = 0;
    try {
      for (int i = 0; i < values.getPositionCount(); i++) {
        if (type == TSDataType.INT32 || type == TSDataType.INT64) {
          whole = Math.addExact(whole, values.getLong(i));
        } else {
          fraction += values.getDouble(i);
        }
      }
      switch (type) {
        case INT32 -> value.writeInt(Math.toIntExact(whole));
        case INT64 -> value.writeLong(whole);
        case FLOAT -> value.writeFloat((float) fraction);
        default -> value.writeDouble(fraction);
      }
    } catch (ArithmeticException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The sum of a bucket does not fit into " + type + ". CAST the series to a wider type.",
          e);
    }
  }

  @Override
  public void of(TsBlock bucket, NewPoints made) throws StatusException {
    result.write(bucket, made.at(bucket.getTimeByIndex(0)));
  }
}
