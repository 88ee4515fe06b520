package io.sluice.datanode.replication.replica;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.replication.HostThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RegionTicksTest {
  private final AtomicInteger count = new AtomicInteger();

  @Test
  void aBusyLogGetsOneExtraTickAndAQuietOneNone() {
    try (HostThreads threads = new HostThreads()) {
      RegionTicks ticks = new RegionTicks(threads, count::incrementAndGet);
      ticks.applied(1_000);
      awaitLaterTimer(threads);
      assertThat(count).hasValue(0);

      threads
          .chores()
          .execute(
              () -> {
                ticks.applied(1 << 20);
                ticks.applied(1 << 20);
              });
      await().until(() -> count.get() > 0);
      ticks.applied(1_000);
      awaitLaterTimer(threads);
      assertThat(count).hasValue(1);
    }
  }

  /** Timers fire in order, so any tick that was requested has run on return. */
  private static void awaitLaterTimer(HostThreads threads) {
    CompletableFuture<Void> fired = new CompletableFuture<>();
    threads.schedule(100, () -> fired.complete(null));
    fired.join();
  }
}
