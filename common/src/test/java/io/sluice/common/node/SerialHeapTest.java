package io.sluice.common.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.NotificationEmitter;
import org.junit.jupiter.api.Test;

class SerialHeapTest {
  /** Keeps 10 MB alive while 500 MB reach the old generation, and prints the size of the heap. */
  static final class Churn {
    private static final byte[][] LIVE = new byte[10_000][];

    static void main() {
      SerialHeap.collectAfterGrowth();
      var young =
          ManagementFactory.getGarbageCollectorMXBeans().stream()
              .filter(one -> one.getName().equals("Copy"))
              .findFirst()
              .orElseThrow();
      var notified = new AtomicLong(young.getCollectionCount());
      ((NotificationEmitter) young)
          .addNotificationListener((_, _) -> notified.set(young.getCollectionCount()), null, null);
      for (int round = 0; round < 50; round++) {
        for (int i = 0; i < LIVE.length; i++) {
          LIVE[i] = new byte[1_000];
        }
        // Java sends its notifications from another thread.
        await()
            .pollInterval(Duration.ofMillis(1))
            .until(() -> notified.get() == young.getCollectionCount());
      }
      System.out.print(Runtime.getRuntime().totalMemory() >> 20);
    }

    private Churn() {}
  }

  @Test
  void garbageDoesNotExpandTheHeapToItsLimit() throws Exception {
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xms16m",
                "-Xmn4m",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                Churn.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String megabytes = new String(java.getInputStream().readAllBytes(), UTF_8);

    assertThat(java.waitFor()).isZero();
    assertThat(Integer.parseInt(megabytes)).isLessThan(250);
  }
}
