package io.sluice.datanode.pipe.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class InquiryTest {
  private static final List<String> CUE = List.of("cloud");
  private static final Inquiry ANSWERED = Inquiry.NONE.begun(CUE, false, 0).ended(true, 0);

  private static int questionsInAWeek(boolean hindered, boolean reached) {
    Inquiry inquiry = Inquiry.NONE;
    int questions = 0;
    for (long nowMs = 0; nowMs < Duration.ofDays(7).toMillis(); nowMs += 3_000) {
      if (inquiry.isDue(CUE, hindered, nowMs)) {
        inquiry = inquiry.begun(CUE, hindered, nowMs).ended(reached, nowMs);
        questions++;
      }
    }
    return questions;
  }

  @Test
  void anIdleEdgeAsksOnceADayAndATroubledOneTwiceAnHour() {
    assertThat(questionsInAWeek(/* hindered= */ false, /* reached= */ true)).isEqualTo(7);
    assertThat(questionsInAWeek(/* hindered= */ true, /* reached= */ true)).isBetween(336, 350);
    assertThat(questionsInAWeek(/* hindered= */ false, /* reached= */ false)).isBetween(336, 350);
  }

  @Test
  void newsFromTheReceiverIsAReasonToAsk() {
    assertThat(ANSWERED.isDue(CUE, false, 1)).isFalse();
    assertThat(ANSWERED.isDue(List.of("another TTL"), false, 1)).isTrue();
  }

  @Test
  void anOrderWaitsForARecentAnswerButNotForASilentLink() {
    assertThat(Inquiry.NONE.allowsOrder(0)).isFalse();
    assertThat(ANSWERED.allowsOrder(4_000)).isTrue();
    assertThat(ANSWERED.allowsOrder(60_000)).isFalse();
    assertThat(ANSWERED.isDueForOrder(60_000)).isTrue();

    Inquiry asking = ANSWERED.begun(CUE, false, 60_000);
    assertThat(asking.isDueForOrder(61_000)).isFalse();
    assertThat(asking.allowsOrder(61_000)).isFalse();
    assertThat(asking.isInContact(61_000)).isTrue();
    assertThat(asking.allowsOrder(65_000)).isTrue();
    assertThat(asking.isInContact(65_000)).isFalse();
  }
}
