package io.sluice.datanode.replication;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HostThreadsTest {
  /** Whatever is thrown: nothing would be sealed in time any more. */
  @Test
  void regionsAreLookedAfterAlsoWhenThatFailed() {
    AtomicInteger rounds = new AtomicInteger();
    try (HostThreads threads = new HostThreads()) {
      threads.repeat(
          10,
          () -> {
            if (rounds.incrementAndGet() == 1) {
              throw new InternalError("on purpose");
            }
          });
      await().atMost(Duration.ofSeconds(10)).until(() -> rounds.get() > 2);
    }
  }
}
