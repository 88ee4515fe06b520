package io.sluice.datanode.collector.core;

import io.sluice.common.value.Quality;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;

/** What some messages add to the series, in order. */
public record Batch(List<Sample> samples, List<Hole> holes) {
  /** A quality, and a value unless the type is null. */
  public record Sample(Variable variable, long time, TSDataType type, Object value, int quality) {
    public static Sample ofQuality(Variable variable, long time, int quality) {
      return new Sample(variable, time, null, null, quality);
    }
  }

  /**
   * Values of a variable are missing from its last point before {@code until}, which only its
   * series knows, but not before {@code from}.
   */
  public record Hole(Variable variable, long from, long until) {
    /** Returns the mark that follows that point, if there is room for it. */
    public Optional<Sample> markAfter(long previous, long step) {
      long time = Math.max(from, previous + step);
      return time < until
          ? Optional.of(Sample.ofQuality(variable, time, Quality.STALE))
          : Optional.empty();
    }
  }

  public Batch() {
    this(new ArrayList<>(), new ArrayList<>());
  }
}
