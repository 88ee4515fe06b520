package io.sluice.sync.receiver.contact;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.sync.frame.Frame;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportedProblemsTest {
  private static final long NOW_MS = 1_800_000_000_000L;

  /** Returns the texts ten minutes after a sender has reported its clock. */
  private static List<String> texts(long clockMs) {
    return new ReportedProblems(new Frame.Problems(clockMs, 0, List.of()), 5)
        .findings(600_005, NOW_MS + 600_000).stream().map(Finding::text).toList();
  }

  @Test
  void theClockOfTheSenderIsComparedWithThatOfTheReceiver() {
    assertThat(texts(NOW_MS - 20_000)).isEmpty();
    assertThat(texts(0)).containsExactly("the sender's clock is 57 years behind the receiver's");
    assertThat(texts(NOW_MS + 3_600_000))
        .containsExactly("the sender's clock is 60 minutes ahead of the receiver's");
    assertThat(texts(Long.MIN_VALUE)).singleElement().asString().contains("behind");
  }
}
