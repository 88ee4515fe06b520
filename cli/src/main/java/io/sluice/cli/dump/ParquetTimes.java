package io.sluice.cli.dump;

import io.sluice.common.time.TimePrecision;
import java.util.Locale;
import java.util.Optional;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Types;

/** Converts timestamps to the unit of a Parquet file. Not thread-safe. */
public final class ParquetTimes {
  private final TimePrecision server;
  private final Unit unit;
  private long rounded;

  /** The values of {@code --time-unit}. */
  public enum Unit {
    MS,
    US,
    NS,
    /** Plain integers in the server's precision. */
    INTEGER
  }

  /** Uses the server's unit if none is given. */
  public ParquetTimes(TimePrecision server, Optional<Unit> unit) {
    this.server = server;
    this.unit = unit.orElseGet(() -> Unit.valueOf(server.word().toUpperCase(Locale.ROOT)));
  }

  Types.PrimitiveBuilder<PrimitiveType> field() {
    Types.PrimitiveBuilder<PrimitiveType> field = Types.optional(PrimitiveTypeName.INT64);
    return switch (unit) {
      case MS -> field.as(LogicalTypeAnnotation.timestampType(true, TimeUnit.MILLIS));
      case US -> field.as(LogicalTypeAnnotation.timestampType(true, TimeUnit.MICROS));
      case NS -> field.as(LogicalTypeAnnotation.timestampType(true, TimeUnit.NANOS));
      case INTEGER -> field;
    };
  }

  /** Throws {@link ArithmeticException} if the unit cannot express the time. */
  long convert(long time) {
    long perSecond =
        switch (unit) {
          case MS -> TimePrecision.MILLISECOND.perSecond();
          case US -> TimePrecision.MICROSECOND.perSecond();
          case NS -> TimePrecision.NANOSECOND.perSecond();
          case INTEGER -> server.perSecond();
        };
    if (perSecond >= server.perSecond()) {
      return Math.multiplyExact(time, perSecond / server.perSecond());
    }
    long divisor = server.perSecond() / perSecond;
    rounded += time % divisor == 0 ? 0 : 1;
    return Math.floorDiv(time, divisor);
  }

  /** Returns what the reader of the finished file should know. */
  public Optional<String> warning() {
    if (rounded > 0) {
      return Optional.of(
          rounded
              + " timestamps were rounded down, so rows can share a time. --time-unit integer keeps all digits.");
    }
    return unit == Unit.NS
        ? Optional.of(
            "the timestamps are nanoseconds, which Spark rejects and DuckDB cuts to microseconds. For these, export with --time-unit integer or --time-unit us.")
        : Optional.empty();
  }
}
