package io.sluice.confignode.core.metadata;

/** What a leader stores so that the next one continues to watch and to notify (ADR 95). */
public sealed interface ProblemMemo permits Problem, ProblemMemo.Notice, ProblemMemo.Flow {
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
}
