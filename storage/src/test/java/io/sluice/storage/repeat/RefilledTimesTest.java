package io.sluice.storage.repeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RefilledTimesTest {
  private final RefilledTimes times =
      new RefilledTimes(List.of(new TimeRange(1, 9), new TimeRange(4, 4)));

  @Test
  void fewPointsAreListedExactly() {
    LongStream.of(0, 2, 7, 10).forEach(times::add);
    assertThat(times.ranges(2)).containsExactly(new TimeRange(2, 2), new TimeRange(7, 7));
  }

  @Test
  void spansEndAtEveryDeletion() {
    LongStream.of(1, 3, 5, 8).forEach(times::add);
    assertThat(times.ranges(3)).containsExactly(new TimeRange(1, 3), new TimeRange(5, 8));
  }
}
