package io.sluice.datanode.collector.core;

import io.sluice.common.value.Quality;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/** What some messages add to the series, in order. */
public record Batch(List<Sample> samples, List<Hole> holes) {
  /** A quality, and a value unless the type is null. */
  public record Sample(Variable variable, long time, TSDataType type, Object value, int quality) {
    public static Sample ofQuality(Variable variable, long time, int quality) {
      return new Sample(variable, time, null, null, quality);
    }

    Sample stale() {
      return new Sample(variable, time, type, value, Quality.STALE);
    }

    Sample at(long other) {
      return new Sample(variable, other, type, value, quality);
    }
  }

  /**
   * Values of a variable are missing from its last reading before {@code until}, but not before
   * {@code from}.
   *
   * @param outdated points at these times only restate that reading
   */
  public record Hole(Variable variable, long from, long until, Set<Long> outdated) {
    public Hole(Variable variable, long from, long until) {
      this(variable, from, until, Set.of());
    }

    /** Returns how many points {@link #marks} needs. */
    public int depth() {
      return outdated.size() + 1;
    }

    /** Returns its marks, given the times of the last points before it, latest first. */
    public List<Sample> marks(List<Long> earlier, long step) {
      List<Long> times = new ArrayList<>(earlier.stream().takeWhile(outdated::contains).toList());
      long reading = times.size() < earlier.size() ? earlier.get(times.size()) : Ticks.NONE;
      times.add(Math.max(from, reading + step));
      return times.stream()
          .filter(time -> time < until)
          .map(time -> Sample.ofQuality(variable, time, Quality.STALE))
          .toList();
    }
  }

  public Batch() {
    this(new ArrayList<>(), new ArrayList<>());
  }
}
