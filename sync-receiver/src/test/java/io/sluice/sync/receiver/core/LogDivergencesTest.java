package io.sluice.sync.receiver.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Source;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LogDivergencesTest {
  private final LogDivergences divergences = new LogDivergences();
  private long session;
  private final Source source = source();

  private static Source source() {
    return new Source(UUID.randomUUID(), UUID.randomUUID());
  }

  @Test
  void aFewAreBelievedAndMoreOnlyOnceTimeHasPassed() {
    for (int i = 0; i < LogDivergences.ACCEPTED_MAX; i++) {
      assertThat(divergences.accept(source, ++session, i)).isTrue();
    }
    assertThat(divergences.accept(source, ++session, 10)).isFalse();
    assertThat(divergences.accept(source(), ++session, 10)).as("another").isTrue();
    assertThat(divergences.accept(source, ++session, LogDivergences.WINDOW_MS - 1)).isFalse();
    assertThat(divergences.accept(source, ++session, LogDivergences.WINDOW_MS)).isTrue();
    assertThat(divergences.accept(source, ++session, LogDivergences.WINDOW_MS)).isFalse();
  }

  @Test
  void itRemembersOnlySoMany() {
    for (int i = 0; i < LogDivergences.ACCEPTED_MAX; i++) {
      divergences.accept(source, ++session, 0);
    }
    for (int i = 0; i < LogDivergences.SOURCES_MAX; i++) {
      divergences.accept(source(), ++session, 0);
    }
    assertThat(divergences.accept(source, ++session, 0)).isTrue();
  }

  @Test
  void aHandshakeThatFailsRepeatedlyCountsOnce() {
    for (int i = 0; i <= LogDivergences.ACCEPTED_MAX; i++) {
      assertThat(divergences.accept(source, 7, i)).isTrue();
    }
    assertThat(divergences.accept(source, 8, 10)).isTrue();
  }
}
