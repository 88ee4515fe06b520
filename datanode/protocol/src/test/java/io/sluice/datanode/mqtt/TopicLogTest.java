package io.sluice.datanode.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicLogTest {
  private long nowMs;
  private final TopicLog log = new TopicLog(() -> nowMs);

  @Test
  void eachTopicAndCauseIsLoggedOnce() {
    assertThat(log.isDue("a", "input 72F, registered DOUBLE of root.a.s1")).isTrue();
    assertThat(log.isDue("a", "input hot, registered DOUBLE of root.a.s1")).isFalse();
    assertThat(log.isDue("a", "input hot, registered DOUBLE of root.a.s2")).isTrue();
    assertThat(log.isDue("b", "input hot, registered DOUBLE of root.a.s2")).isTrue();
  }

  @Test
  void topicsBeyondTheLinesOfAMinuteFollowInTheNext() {
    IntPredicate due = topic -> log.isDue("t" + topic, "malformed");

    assertThat(IntStream.range(0, 150).filter(due)).hasSize(TopicLog.LINES_PER_MINUTE_MAX);
    nowMs += 60_000;
    assertThat(IntStream.range(0, 150).filter(due)).hasSize(150 - TopicLog.LINES_PER_MINUTE_MAX);
  }
}
