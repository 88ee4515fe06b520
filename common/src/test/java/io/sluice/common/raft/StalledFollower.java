package io.sluice.common.raft;

import java.util.concurrent.CountDownLatch;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.Uninterruptibles;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Holds up the appends that a Raft server in this process receives. */
public final class StalledFollower {
  private StalledFollower() {}

  /** Makes a peer process no appends until the returned latch opens. */
  public static CountDownLatch begin(String peer) {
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
