package io.sluice.common.raft;

import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/** Closes a member of a Raft group, and does not wait forever if Ratis hangs. Thread-safe. */
public final class GroupClosing {
  private static final long APPLY_MS_MAX = 5_000;
  private static final long CLOSE_MS_MAX = 20_000;
  private static final long POLL_MS = 5;

  private final RaftServer server;
  private final RaftGroupId group;
  private final Closeable close;

  /** Null before the first attempt and after one that has failed. */
  private Future<Void> task;

  private Backoff deadline;

  /** The argument {@code close} ends the group's member on this server. */
  public GroupClosing(RaftServer server, RaftGroupId group, Closeable close) {
    this.server = server;
    this.group = group;
    this.close = close;
  }

  private void begin() {
    deadline = Backoff.deadline(MonotonicClock.SYSTEM, CLOSE_MS_MAX);
    task =
        Lane.serial("raft-close")
            .submit(
                () -> {
                  awaitApplier();
                  close.close();
                  return null;
                });
  }

  /**
   * The applier of Ratis spins forever if it finds the log failed after the close has begun. If it
   * finds that before, it closes the member itself.
   */
  private void awaitApplier() throws InterruptedException {
    try {
      RaftServer.Division member = server.getDivision(group);
      DivisionInfo info = member.getInfo();
      if (info.isAlive() && info.getCurrentRole() != null) {
        long committed = member.getRaftLog().getLastCommittedIndex();
        Backoff.within(MonotonicClock.SYSTEM, APPLY_MS_MAX, POLL_MS)
            .await(() -> !info.isAlive() || info.getLastAppliedIndex() >= committed);
      }
    } catch (IOException | IllegalStateException notOpen) {
      // It has no applier.
    }
  }

  /** Returns when the member is closed. Once its time is over, a call fails without waiting. */
  public synchronized void run() throws IOException {
    if (task == null) {
      begin();
    }
    try {
      task.get(deadline.leftMs(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new IOException("Raft has not closed it yet; restart this node if that lasts", e);
    } catch (ExecutionException e) {
      task = null;
      throw new IOException("Raft could not close it", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a log was being closed");
    }
  }
}
