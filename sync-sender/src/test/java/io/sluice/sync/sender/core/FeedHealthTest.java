package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.config.SyncSenderOptions;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FeedHealthTest {
  @Test
  void causesDoNotHideEachOther() {
    var feed = new FeedHealth(SyncSenderOptions.DEFAULT);
    feed.quarantined(1);
    feed.shared(new Frame.Shared("root.a.d", new UUID(0, 1)), 0);
    Health health =
        feed.health()
            .and(new Trouble(Trouble.Cause.REFUSED, "no").at(Health.Level.ERROR))
            .and(feed.health());

    assertThat(health.level()).isEqualTo(Health.Level.ERROR);
    assertThat(health.findings())
        .extracting(Finding::code)
        .containsExactly(ProblemCode.REFUSED, ProblemCode.CONFLICT, ProblemCode.SHARED);
    assertThat(health.cause()).startsWith("REFUSED: no; CONFLICT: 1 series");
  }
}
