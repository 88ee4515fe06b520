package io.sluice.confignode.controller;

import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.ContinuousQueryCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has DataNodes run the continuous queries that are due, one run of each at a time. A run that
 * fails is repeated until it succeeds: it writes the same rows again. Thread-safe.
 */
final class ContinuousQueryRuns implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ContinuousQueryRuns.class);

  /** At once; others that are due wait for one to end, the longest due first. */
  private static final int RUNNING_MAX = 32;

  /** After a refusal; a node that does not answer is followed by another at the next tick. */
  private static final long RETRY_MS = 20_000;

  /** A run mostly waits for a DataNode, possibly for minutes. */
  private static final int RUNS_MAX = 1_024;

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls calls;
  private final NodeHealth health;
  private final Decisions decisions;
  private final Lane executor = Lane.of("continuous-query", RUNS_MAX, Lane.UNLIMITED);
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final Set<String> running = ConcurrentHashMap.newKeySet();
  private final Map<String, Trouble> troubled = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /**
   * @param failures since the last success
   * @param retryAtMs on the monotonic clock
   */
  private record Trouble(long generation, int failures, long retryAtMs, String what) {}

  ContinuousQueryRuns(
      Supplier<ClusterImage> image,
      DataNodeCalls calls,
      NodeHealth health,
      Decisions decisions,
      MonotonicClock clock,
      WallClock wallClock) {
    this.image = image;
    this.calls = calls;
    this.health = health;
    this.decisions = decisions;

    this.clock = clock;
    this.wallClock = wallClock;
  }

  /** Returns why the latest run of each active query has failed, by name. */
  SortedMap<String, String> failures() {
    Map<String, ContinuousQuery> queries = image.get().continuousQueries();
    SortedMap<String, String> failures = new TreeMap<>();
    troubled.forEach(
        (name, trouble) -> {
          ContinuousQuery query = queries.get(name);
          if (query != null && query.active() && query.generation() == trouble.generation()) {
            failures.put(name, trouble.what());
          }
        });
    return failures;
  }

  /** Describes the failing queries in one line, for the DataNodes. */
  Optional<String> failureSummary() {
    SortedMap<String, String> failures = failures();
    if (failures.isEmpty()) {
      return Optional.empty();
    }
    String others = failures.size() == 1 ? "" : " (and " + (failures.size() - 1) + " more)";
    return Optional.of(
        failures.firstKey() + others + " fails: " + failures.get(failures.firstKey()));
  }

  /** Begins what is due. Does not wait. */
  synchronized void tick() {
    ClusterImage now = image.get();
    if (closed || now.continuousQueries().isEmpty()) {
      return;
    }
    troubled.keySet().retainAll(now.continuousQueries().keySet());
    List<ContinuousQuery> due =
        now.continuousQueries().values().stream()
            .filter(ContinuousQuery::active)
            .filter(query -> query.dueAtMs() <= wallClock.nowMs() && !waits(query))
            .filter(query -> !running.contains(query.name()))
            .sorted(Comparator.comparingLong(ContinuousQuery::dueAtMs))
            .limit(Math.max(0, RUNNING_MAX - running.size()))
            .toList();
    for (ContinuousQuery query : due) {
      running.add(query.name());
      begin(query);
    }
  }

  private void begin(ContinuousQuery query) {
    if (!executor.offer(() -> run(query))) {
      running.remove(query.name());
    }
  }

  private boolean waits(ContinuousQuery query) {
    Trouble trouble = troubled.get(query.name());
    return trouble != null
        && trouble.generation() == query.generation()
        && clock.nowMs() < trouble.retryAtMs();
  }

  private void run(ContinuousQuery query) {
    boolean ran = false;
    try {
      ran = ranAtANode(query);
      if (ran) {
        decisions.decide(
            new ContinuousQueryCommand.PassRun(query.name(), query.generation(), query.dueAtMs()));
        troubled.remove(query.name());
      }
    } catch (StatusException e) {
      failed(query, Math.min(RETRY_MS, query.everyMs()), e.getMessage());
    } catch (NotLeadingException e) {
      LOG.debug("{} is left to the next leader", query.name(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      running.remove(query.name());
    }
    if (ran) {
      tick(); // The next may be due already.
    }
  }

  /**
   * @throws StatusException what the DataNode refused it for
   */
  private boolean ranAtANode(ContinuousQuery query) throws StatusException {
    ClusterImage now = image.get();
    List<Integer> nodes = health.running(now.nodes().stayingDataNodes());
    if (nodes.isEmpty()) {
      failed(query, 0, "no DataNode is running");
      return false;
    }
    Trouble trouble = troubled.get(query.name());
    int turn = query.name().hashCode() + (trouble == null ? 0 : trouble.failures());
    DataNodeMember node = now.nodes().dataNodes().get(nodes.get(Math.floorMod(turn, nodes.size())));
    ContinuousQueryRun run =
        new ContinuousQueryRun(
            query.name(),
            query.generation(),
            query.statement(),
            query.zone(),
            query.user(),
            query.dueAtMs() - query.startOffsetMs(),
            query.dueAtMs() - query.endOffsetMs());
    try {
      Status answer;
      do {
        answer = calls.operate(node, client -> client.runContinuousQuery(run));
      } while (answer.getCode() == StatusCode.STILL_WORKING && !closed);
      if (answer.getCode() == StatusCode.STILL_WORKING) {
        return false;
      }
      if (answer.getCode() != StatusCode.SUCCESS) {
        throw new StatusException(answer.getCode(), answer.getMessage());
      }
      return true;
    } catch (TException e) {
      failed(query, 0, CallFailure.of(node, e).text());
      return false;
    }
  }

  private void failed(ContinuousQuery query, long retryInMs, String what) {
    Trouble before = troubled.get(query.name());
    int failures = before == null ? 1 : before.failures() + 1;
    troubled.put(
        query.name(), new Trouble(query.generation(), failures, clock.nowMs() + retryInMs, what));
    // Once, not with every try.
    if (before == null || !before.what().equals(what)) {
      LOG.warn("continuous query {} did not run, to be tried again: {}", query.name(), what);
    }
  }

  @Override
  public void close() {
    closed = true;
    executor.shutdown();
  }
}
