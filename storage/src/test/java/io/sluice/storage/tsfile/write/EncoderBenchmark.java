package io.sluice.storage.tsfile.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.storage.point.PointBatch;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the time to encode one value of a full page, in bulk and with Apache's library. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(EncoderBenchmark.POINTS)
@Fork(1)
@Warmup(iterations = 2, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 5, time = 200, timeUnit = TimeUnit.MILLISECONDS)
public class EncoderBenchmark {
  static final int POINTS = 2_048;
  private static final int PLACES = 3;

  @Param({"INT64/TS_2DIFF", "DOUBLE/TS_2DIFF", "DOUBLE/GORILLA", "BOOLEAN/RLE", "TEXT/DICTIONARY"})
  public String column;

  private TSEncoding encoding;
  private PointBatch page;

  @Setup
  public void drawRandomWalk() {
    TSDataType type = TSDataType.valueOf(column.substring(0, column.indexOf('/')));
    encoding = TSEncoding.valueOf(column.substring(column.indexOf('/') + 1));
    Random random = new Random(1);
    Object values = PointBatch.newValues(type, POINTS);
    long level = 100_000;
    for (int i = 0; i < POINTS; i++) {
      level += random.nextInt(200) - 100;
      Array.set(
          values,
          i,
          switch (type) {
            case INT64 -> level;
            case DOUBLE -> (double) level / 1e3;
            case BOOLEAN -> level % 4 == 0;
            default -> new Binary("state " + level % 20, UTF_8);
          });
    }
    page = new PointBatch(type, new long[POINTS], values, POINTS);
  }

  @Benchmark
  public int bulk() throws IOException {
    PageBytes bytes = new PageBytes();
    new ValueEncoder(encoding, PLACES).encode(page, bytes);
    return bytes.length();
  }

  @Benchmark
  public int library() throws IOException {
    PageBytes bytes = new PageBytes();
    new ValueEncoder(encoding, PLACES).encodeByLibrary(page, bytes);
    return bytes.length();
  }
}
