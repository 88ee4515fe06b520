package io.sluice.common.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private final AtomicLong nowMs = new AtomicLong(-5);

  @Test
  void theConditionIsCheckedOnceMoreAtTheDeadline() throws Exception {
    assertThat(Backoff.within(nowMs::get, 3, 1).await(() -> nowMs.incrementAndGet() == -2))
        .isTrue();
    assertThat(Backoff.within(nowMs::get, 3, 1).await(() -> nowMs.incrementAndGet() == 2))
        .isFalse();
  }

  @Test
  void progressExtendsTheDeadlineAndALongTimeoutDoesNotOverflow() {
    Backoff backoff = Backoff.within(nowMs::get, 10, 1);
    Backoff patient = Backoff.within(nowMs::get, Long.MAX_VALUE, 1);
    nowMs.addAndGet(11);
    assertThat(backoff.expired()).isTrue();
    assertThat(patient.expired()).isFalse();
    backoff.extend();
    assertThat(backoff.leftMs()).isEqualTo(10);
  }

  @Test
  void anInterruptEndsThePauseAndStaysSet() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> Backoff.endless(60_000).pause(IOException::new))
        .isInstanceOf(IOException.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
