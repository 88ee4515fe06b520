package io.sluice.tools.storm.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.tools.storm.cluster.Topology;
import java.util.EnumSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StormScriptTest {
  private static final Topology CLUSTER = new Topology(1, 2, 1);

  private static List<Operation> script(long seed) {
    return StormScript.draw(new Mix(seed, CLUSTER, Mix.activitiesOf(seed)), 0, 60, 20);
  }

  private static <T> List<T> only(Class<T> type, List<Operation> steps) {
    return steps.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @Test
  void aSeedAlwaysDrawsTheSameSteps() {
    assertThat(script(1)).isEqualTo(script(1)).isNotEqualTo(script(2));
  }

  @Test
  void everyScriptHasItsKillsAndEndsWithAComparison() {
    for (long seed = 0; seed < 50; seed++) {
      List<Operation> steps = script(seed);
      assertThat(StormScript.kills(steps)).isGreaterThanOrEqualTo(20);
      assertThat(steps).last().isInstanceOf(CompareSides.class);
    }
  }

  @Test
  void everyActivityIsInSomeSeedsAndAbsentFromOthers() {
    List<Set<Activity>> mixes = LongStream.range(0, 50).mapToObj(Mix::activitiesOf).toList();

    for (Activity activity : EnumSet.complementOf(EnumSet.of(Activity.WRITE, Activity.FULL_DISK))) {
      assertThat(mixes).anyMatch(mix -> mix.contains(activity));
      assertThat(mixes).anyMatch(mix -> !mix.contains(activity));
    }
  }

  @Test
  void writesRangeFromOneValueToTwentyMegabytes() {
    LongSummaryStatistics bytes =
        LongStream.range(0, 50)
            .boxed()
            .flatMap(seed -> only(WritePoints.class, script(seed)).stream())
            .mapToLong(
                write ->
                    (long) write.times().count() * write.measurements().size() * write.textLength())
            .summaryStatistics();

    assertThat(bytes.getMin()).isEqualTo(1);
    assertThat(bytes.getMax()).isBetween(19L << 20, 20L << 20);
  }

  @Test
  void elevenKillsFollowEveryKindOfLastEntry() {
    Mix mix = new Mix(1, Topology.STANDALONE, Set.of(Activity.KILL_AFTER_WRITE));
    List<Operation> last =
        only(KillAfter.class, StormScript.draw(mix, 0, 0, 11)).stream()
            .map(KillAfter::last)
            .toList();

    assertThat(only(WritePoints.class, last))
        .extracting(WritePoints::call)
        .containsExactlyInAnyOrder(WriteCall.values());
    assertThat(last)
        .hasAtLeastOneElementOfType(WriteBurst.class)
        .hasAtLeastOneElementOfType(DeletePoints.class)
        .hasAtLeastOneElementOfType(DeleteSeries.class)
        .hasAtLeastOneElementOfType(DeleteDatabase.class)
        .hasAtLeastOneElementOfType(AwaitPipe.class);
  }

  @Test
  void theBacklogHasTheRequestedPointsBeforeThePipeExists() {
    List<Operation> steps = StormScript.draw(new Mix(1, CLUSTER, Set.of()), 250_000, 0, 0);

    assertThat(only(WritePoints.class, steps.subList(0, 3)))
        .extracting(write -> write.times().count() * write.measurements().size())
        .containsExactly(100_000, 100_000, 50_000);
  }
}
