package io.sluice.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimelineTest {
  private final Timeline timeline = new Timeline(1_000, 10 * Timeline.YEAR_MS);

  @Test
  void lateReadingsFallBetweenEarlierOnes() {
    assertThat(LongStream.rangeClosed(1, 1_000).map(timeline::timestampMs).distinct())
        .hasSize(1_000);
    assertThat(timeline.timestampMs(550))
        .isStrictlyBetween(timeline.timestampMs(449), timeline.arrivalMs(450));
  }

  @Test
  void theLastYearLacksTheLateReadingsOfTheYearBefore() {
    assertThat(timeline.readingsFrom(9 * Timeline.YEAR_MS + 1)).isEqualTo(498);
  }
}
