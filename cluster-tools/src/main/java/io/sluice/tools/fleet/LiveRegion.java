package io.sluice.tools.fleet;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.frame.RowContent;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import io.sluice.sync.sender.port.Wanted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * A region whose rows are all in memory. The log entry with index n is the n-th reading of its
 * devices, which have ten series each, and its values follow from n. Thread-safe.
 */
final class LiveRegion extends EdgeRegion {

  private static final int MEASUREMENTS = 10;

  private static final int READINGS_MAX = 80;

  private final List<StoredSeries> series = new ArrayList<>();
  private final LongUnaryOperator timeOfReading;
  private long readings;

  LiveRegion(String database, String edge, int seriesCount, LongUnaryOperator timeOfReading) {
    super(UUID.randomUUID(), database);
    this.timeOfReading = timeOfReading;
    for (int i = 0; i < seriesCount; i++) {
      String device = database + "." + edge + ".d" + i / MEASUREMENTS;
      series.add(
          new StoredSeries(
              device,
              "s" + i % MEASUREMENTS,
              false,
              TSDataType.DOUBLE,
              TSEncoding.GORILLA,
              CompressionType.LZ4));
    }
  }

  /** Adds readings of every series. */
  synchronized void write(long count) {
    readings += count;
  }

  @Override
  public boolean streams() {
    return true;
  }

  @Override
  public synchronized long logEnd() {
    return readings;
  }

  @Override
  public synchronized Optional<ReadyRange> openNextAfter(long index, Wanted wanted) {
    long last = logEnd();
    if (index >= last || wanted.rows().isEmpty()) {
      return Optional.empty();
    }
    long end = Math.min(Math.min(last, index + READINGS_MAX), wanted.rows().get().endAfter(index));
    List<Long> byTime =
        LongStream.rangeClosed(index + 1, end)
            .boxed()
            .sorted(Comparator.comparingLong(timeOfReading::applyAsLong))
            .toList();
    long[] times = byTime.stream().mapToLong(timeOfReading::applyAsLong).toArray();
    List<SeriesPoints> columns = new ArrayList<>(series.size());
    for (int i = 0; i < series.size(); i++) {
      double[] values = new double[times.length];
      for (int row = 0; row < values.length; row++) {
        values[row] = value(i, byTime.get(row));
      }
      columns.add(new SeriesPoints(series.get(i), times, values, times.length));
    }
    var rows = new ReadyRows(RowContent.batches(columns).orElseThrow(), end < last);
    return Optional.of(
        new ReadyRange(index, end, 0, Route.HERE, Optional.empty(), Optional.of(rows)));
  }

  /** Returns a slow wave with noise, rounded to three decimals. */
  private double value(int number, long reading) {
    int noise = new SplittableRandom(reading * series.size() + number).nextInt(200);
    return (Math.round(20_000 + 5_000 * Math.sin(number + reading / 300.0)) + noise) / 1_000.0;
  }
}
