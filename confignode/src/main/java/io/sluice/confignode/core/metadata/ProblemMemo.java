package io.sluice.confignode.core.metadata;

import java.nio.ByteBuffer;
import java.util.List;

/** What a leader stores so that the next one continues to watch and to notify (ADR 95). */
public sealed interface ProblemMemo
    permits Problem, ProblemMemo.Notice, ProblemMemo.Flow, ProblemMemo.Ended, ProblemMemo.Devices {
  /** Returns a key that is unique among all memos. */
  String key();

  /**
   * A problem of which a webhook has been or must be notified. It is removed when its end is
   * delivered.
   *
   * @param webhook see {@link Webhook#id}
   * @param told whether the beginning is delivered
   * @param endedMs in epoch milliseconds; 0 while the problem stands
   */
  record Notice(String webhook, Problem problem, boolean told, long endedMs)
      implements ProblemMemo {
    @Override
    public String key() {
      return "notice/" + webhook + "/" + problem.key();
    }

    public boolean hasEnded() {
      return endedMs != 0;
    }

    /** Returns whether the webhook has something to learn. */
    public boolean isPending() {
      return !told || hasEnded();
    }

    public Notice with(boolean isTold, long endedAtMs) {
      return new Notice(webhook, problem, isTold, endedAtMs);
    }
  }

  /**
   * How the points of a sender arrive.
   *
   * @param sender see {@link Sender#key}
   * @param database empty for all of its points together
   * @param usualPauseMs 0 if they have not arrived regularly yet
   * @param stopped whether they have stopped arriving
   * @param stalled whether the sender has a backlog that did not shrink
   */
  record Flow(String sender, String database, long usualPauseMs, boolean stopped, boolean stalled)
      implements ProblemMemo {
    @Override
    public String key() {
      return "flow/" + sender + "\n" + database;
    }
  }

  /** A problem in the history. It was last listed at {@code endedMs}, in epoch milliseconds. */
  record Ended(Problem problem, long endedMs) implements ProblemMemo {
    @Override
    public String key() {
      return "ended/" + problem.key() + "/" + endedMs;
    }
  }

  /**
   * The watched devices of a sender (ADR 109). Times are in epoch milliseconds.
   *
   * @param sender see {@link Sender#key}
   * @param nodes the sender's DataNodes that report
   * @param limitMsMin the minimum of all limits that those nodes were told
   * @param listeningSinceMs the latest start of one of them; no device could deliver before it
   * @param replacedMs when the sender took the list over from another one; 0 once a device delivers
   * @param devices the number of watched devices
   * @param quiet the number of quiet devices and series
   * @param entries compressed, because a fleet can have a million devices
   */
  record Devices(
      String sender,
      List<Node> nodes,
      long limitMsMin,
      long listeningSinceMs,
      long replacedMs,
      int devices,
      int quiet,
      ByteBuffer entries)
      implements ProblemMemo {
    @Override
    public String key() {
      return "devices/" + sender;
    }

    /**
     * One DataNode.
     *
     * @param bit stands for it in the entries
     * @param serial of its latest report that was applied; 0 if it needs the list
     */
    public record Node(int id, int bit, long serial) {}
  }
}
