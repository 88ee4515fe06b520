package io.sluice.common.raft;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.Uninterruptibles;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Holds up the appends that a Raft server in this process receives. */
public final class StalledFollower {
  private StalledFollower() {}

  /**
   * Repeats an attempt to add a peer until its entries have arrived. The peer processes them only
   * after each attempt, which therefore times out. On a busy machine, an attempt can end before it
   * has sent anything. The log must have only one entry, because an attempt that gets no replies
   * cannot continue a prefix.
   */
  public static void repeatUntil(String peer, Runnable attempt, Callable<Boolean> arrived) {
    await()
        .atMost(Duration.ofSeconds(90))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              if (arrived.call()) {
                return true;
              }
              CountDownLatch resumed = begin(peer);
              try {
                attempt.run();
              } finally {
                resumed.countDown();
              }
              return false;
            });
  }

  /** Makes a peer process no appends until the returned latch opens. */
  static CountDownLatch begin(String peer) {
    var resumed = new CountDownLatch(1);
    CodeInjectionForTesting.put(
        "RaftServerImpl.appendEntries",
        (local, remote, arguments) -> {
          if (local.toString().equals(peer)) {
            Uninterruptibles.awaitUninterruptibly(resumed);
          }
          return true;
        });
    return resumed;
  }
}
