package io.sluice.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimeSetTest {
  private static final long[] ENDS = {
    Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, 1, 2, 3, Long.MAX_VALUE - 1, Long.MAX_VALUE
  };

  @Test
  void operationsAgreeWithMembershipUpToTheEndsOfTime() {
    var random = new Random(1);
    for (int round = 0; round < 500; round++) {
      List<TimeRange> left = ranges(random);
      List<TimeRange> right = ranges(random);
      var one = new TimeSet(left);
      var other = new TimeSet(right);
      for (long time : ENDS) {
        boolean inLeft = left.stream().anyMatch(range -> range.contains(time));
        boolean inRight = right.stream().anyMatch(range -> range.contains(time));
        assertThat(
                Stream.of(one.union(other), one.intersect(other), one.minus(other))
                    .map(set -> set.contains(time)))
            .as("%d in %s and %s", time, left, right)
            .containsExactly(inLeft || inRight, inLeft && inRight, inLeft && !inRight);
      }
    }
  }

  @Test
  void coarseningClosesTheShortestGaps() {
    TimeSet set = TimeSet.of(new TimeRange(0, 1), new TimeRange(20, 21), new TimeRange(25, 26));
    assertThat(set.coarsened(3)).isEqualTo(set);
    assertThat(set.coarsened(2).ranges())
        .containsExactly(new TimeRange(0, 1), new TimeRange(20, 26));
  }

  private static List<TimeRange> ranges(Random random) {
    return Stream.generate(
            () ->
                new TimeRange(ENDS[random.nextInt(ENDS.length)], ENDS[random.nextInt(ENDS.length)]))
        .limit(3)
        .toList();
  }
}
