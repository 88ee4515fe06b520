package io.sluice.confignode.core.problem;

import io.sluice.common.device.Cadence;
import io.sluice.common.path.PathPattern;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.time.TimeRange;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Subject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Applies the rule for devices to what a receiver observes directly: the arrival of a sender's
 * points, and of those of each database. This covers senders that list no devices, and summaries
 * that end while their devices deliver. Not thread-safe.
 */
public final class Arrivals {
  private static final int DATABASES_MAX = 8;

  /** Raw points can still arrive for a while after a change to summaries. */
  private static final long SUMMARIES_EXPECTED_MS = 600_000;

  private final Map<String, Flow> databases = new TreeMap<>();
  private Flow all = new Flow();

  /** Advances while points should arrive. */
  private long clockMs;

  /** Advances while points of any database do arrive. */
  private long deliveryMs;

  /** In epoch milliseconds. No point could have arrived before it. */
  private long listeningSinceMs;

  private static final class Flow {
    final Cadence cadence = new Cadence();
    long storedLimitMs;
    long lastDataMs;

    /** When it became a problem, in epoch milliseconds; 0 if it is none. */
    long stoppedMs;

    /** Whether it was a problem under the previous leader. */
    boolean inherited;
  }

  /** Continues with what a previous leader, or the predecessor of the sender, has learned. */
  public void restore(ProblemMemo.Flow stored, long lastDataMs) {
    if (stored.usualPauseMs() == 0) {
      return;
    }
    var flow = new Flow();
    boolean whole = stored.database().isEmpty();
    flow.storedLimitMs = Cadence.STEADY_FACTOR * stored.usualPauseMs();
    flow.cadence.inherit(flow.storedLimitMs, whole ? clockMs : deliveryMs);
    flow.lastDataMs = lastDataMs;
    flow.inherited = stored.stopped();
    if (whole) {
      all = flow;
    } else {
      databases.put(stored.database(), flow);
    }
  }

  /** Expects points only this often from now on. */
  public void expect(long pauseMs) {
    if (all.cadence.isWatched()) {
      var slower = new Flow();
      slower.cadence.inherit(Cadence.STEADY_FACTOR * pauseMs, SUMMARIES_EXPECTED_MS, clockMs);
      slower.lastDataMs = all.lastDataMs;
      all = slower;
    }
  }

  /** Forgets all databases, because the pipe may no longer select them. */
  public void forgetDatabases() {
    databases.clear();
  }

  /**
   * Records a contact.
   *
   * @param due whether points should arrive, as far as the sender's devices tell
   */
  public void contact(ContactTime time, boolean due, long epochMs) {
    clockMs += due ? time.currentMs() : 0;
    if (time.endsOutage() || time.phase() == ContactTime.Phase.EXCUSED || !due) {
      listeningSinceMs = epochMs;
    }
  }

  /**
   * Records that the latest contact has brought points; {@code database} is null if it is not
   * known.
   */
  public void arrived(String database, long epochMs, long limitMsMin) {
    if (!all.cadence.isOverdue(clockMs, limitMsMin)) {
      deliveryMs += Math.max(0, clockMs - all.cadence.lastMs());
    }
    arrived(all, clockMs, epochMs, limitMsMin);
    if (database != null && (databases.containsKey(database) || databases.size() < DATABASES_MAX)) {
      arrived(
          databases.computeIfAbsent(database, absent -> new Flow()),
          deliveryMs,
          epochMs,
          limitMsMin);
    }
  }

  private static void arrived(Flow flow, long atMs, long epochMs, long limitMsMin) {
    flow.cadence.reading(atMs, limitMsMin);
    flow.lastDataMs = epochMs;
    flow.stoppedMs = 0;
    flow.inherited = false;
  }

  /**
   * Adds the problems.
   *
   * @param limitMsMin at least that of {@code expected}
   */
  public void survey(Survey survey, Subject edge, Expectations expected, long limitMsMin) {
    if (judge(all, "root", clockMs, expected, limitMsMin, survey.epochMs())) {
      survey.add(
          edge,
          new Finding(
              ProblemCode.DATA_STOPPED, "points used to arrive regularly, and have stopped"),
          all.stoppedMs);
    }
    List<String> stopped = new ArrayList<>();
    databases.forEach(
        (name, flow) -> {
          String path = name.startsWith("root.") ? expected.prefix().unmap(name) : "root";
          if (judge(flow, path, deliveryMs, expected, limitMsMin, survey.epochMs())) {
            stopped.add(name);
          }
        });
    if (!stopped.isEmpty()) {
      survey.add(edge, databasesStopped(stopped), databases.get(stopped.get(0)).stoppedMs);
    }
  }

  private boolean judge(
      Flow flow, String path, long atMs, Expectations expected, long limitMsMin, long epochMs) {
    if (!flow.inherited && !flow.cadence.isOverdue(atMs, limitMsMin)) {
      flow.stoppedMs = 0;
      return false;
    }
    boolean stands = flow.inherited || flow.stoppedMs != 0;
    long fromMs = stands ? flow.lastDataMs : Math.max(flow.lastDataMs, listeningSinceMs);
    TimeRange allowance = expected.allowance(path, fromMs, flow.cadence.limitMs());
    flow.stoppedMs = allowance.last() <= epochMs ? Math.max(1, allowance.first()) : 0;
    return flow.stoppedMs != 0;
  }

  static Finding databasesStopped(Collection<String> names) {
    return new Finding(
        ProblemCode.DATABASE_STOPPED,
        "the points of %s have stopped arriving, while others continued"
            .formatted(String.join(", ", names)));
  }

  /** Forgets the stopped databases that the patterns cover, and returns whether there were any. */
  public boolean retire(List<PathPattern> patterns) {
    return databases
        .entrySet()
        .removeIf(
            database ->
                database.getValue().stoppedMs != 0
                    && patterns.stream()
                        .anyMatch(
                            pattern ->
                                Expectations.covers(
                                    pattern, PathPattern.split(database.getKey()))));
  }

  /**
   * Returns what the next leader needs. The first memo also says whether the backlog has stalled.
   */
  public List<ProblemMemo.Flow> memos(String sender, boolean stalled, long limitMsMin) {
    List<ProblemMemo.Flow> memos =
        new ArrayList<>(List.of(memo(sender, "", all, stalled, limitMsMin)));
    databases.forEach((name, flow) -> memos.add(memo(sender, name, flow, false, limitMsMin)));
    memos.removeIf(memo -> memo.usualPauseMs() == 0 && !memo.stalled());
    return memos;
  }

  private static ProblemMemo.Flow memo(
      String sender, String database, Flow flow, boolean stalled, long limitMsMin) {
    flow.storedLimitMs = flow.cadence.storedLimitMs(flow.storedLimitMs, limitMsMin);
    long usualMs = Math.max(1, flow.storedLimitMs / Cadence.STEADY_FACTOR);
    return new ProblemMemo.Flow(
        sender, database, flow.cadence.isWatched() ? usualMs : 0, flow.stoppedMs != 0, stalled);
  }
}
