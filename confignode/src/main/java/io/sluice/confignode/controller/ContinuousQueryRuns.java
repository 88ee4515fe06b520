package io.sluice.confignode.controller;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.feature.Feature;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.rpc.ContinuousQueryRunResp;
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
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  /** A query waits at most this long for those whose results it reads, which may form a cycle. */
  private static final long INPUT_WAIT_MS_MAX = 60_000;

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls calls;
  private final NodeHealth health;
  private final Decisions decisions;
  private final Lane executor = Lane.of("continuous-query", RUNS_MAX, Lane.UNLIMITED);
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final Set<String> running = ConcurrentHashMap.newKeySet();
  private final Map<String, Trouble> troubled = new ConcurrentHashMap<>();

  /**
   * Why the latest run of each query has stored nothing, by generation, if it has run in this term.
   */
  private final Map<Long, Optional<Finding>> outcomes = new ConcurrentHashMap<>();

  private final ContinuousQueryOrder order = new ContinuousQueryOrder();
  private final ContinuousQueryMeters meters;
  private Set<String> metered = Set.of();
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
      MeterRegistry registry,
      MonotonicClock clock,
      WallClock wallClock) {
    this.image = image;
    this.calls = calls;
    this.health = health;
    this.decisions = decisions;

    this.meters = new ContinuousQueryMeters(registry);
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

  /**
   * Returns why queries store no results. Those that have not run in this term keep their stored
   * problems.
   */
  List<Finding> findings() {
    ClusterImage now = image.get();
    List<Finding> findings = new ArrayList<>();
    for (ContinuousQuery query : now.continuousQueries().values()) {
      outcomes.getOrDefault(query.generation(), storedFinding(now, query)).ifPresent(findings::add);
    }
    return findings;
  }

  private static Optional<Finding> storedFinding(ClusterImage image, ContinuousQuery query) {
    return Stream.of(ProblemCode.SUMMARY_SKIPPED, ProblemCode.SUMMARY_EMPTY)
        .map(code -> image.problems().memos().get(Problem.key(Subject.cluster(image), code)))
        .filter(Problem.class::isInstance)
        .map(stored -> ((Problem) stored).finding())
        .filter(finding -> finding.text().contains("query " + query.name() + " "))
        .findFirst();
  }

  /** Begins what is due. Does not wait. */
  synchronized void tick() {
    ClusterImage now = image.get();
    if (closed) {
      return;
    }
    Set<String> names = now.continuousQueries().keySet();
    troubled.keySet().retainAll(names);
    outcomes
        .keySet()
        .retainAll(
            now.continuousQueries().values().stream()
                .map(ContinuousQuery::generation)
                .collect(Collectors.toSet()));
    if (!metered.equals(names)) {
      metered = Set.copyOf(names);
      order.retain(names);
      meters.list(metered, this::lagMs, troubled::containsKey, this::leftOut);
    }
    long nowMs = wallClock.nowMs();
    List<ContinuousQuery> ready =
        now.continuousQueries().values().stream()
            .filter(query -> query.active() && query.isDue(nowMs) && !waits(query))
            // Only a run with progress spares the results that a restore has lost.
            .filter(query -> hasProgress(now) || query.progress().isEmpty())
            .toList();
    Set<String> unfinished = ready.stream().map(ContinuousQuery::name).collect(Collectors.toSet());
    List<ContinuousQuery> due =
        ready.stream()
            .filter(query -> !running.contains(query.name()))
            .filter(
                query ->
                    !order.readsAny(query.name(), unfinished)
                        || Math.abs(nowMs - query.dueAtMs()) > INPUT_WAIT_MS_MAX)
            .sorted(Comparator.comparingLong(ContinuousQuery::dueAtMs))
            .limit(Math.max(0, RUNNING_MAX - running.size()))
            .toList();
    for (ContinuousQuery query : due) {
      running.add(query.name());
      begin(query);
    }
  }

  private static boolean hasProgress(ClusterImage image) {
    return image.featureLevel() >= Feature.CONTINUOUS_PROGRESS.level();
  }

  private long lagMs(String name) {
    ContinuousQuery query = image.get().continuousQueries().get(name);
    return query == null ? 0 : Math.max(0, wallClock.nowMs() - query.dueAtMs());
  }

  private long leftOut(String name) {
    ContinuousQuery query = image.get().continuousQueries().get(name);
    return query == null ? 0 : query.progressOrStart().leftOut();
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
      Optional<ContinuousQueryCommand.PassRun> passed = runAtANode(query);
      if (passed.isPresent()) {
        decisions.decide(passed.get());
        troubled.remove(query.name());
        ran = true;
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
  private Optional<ContinuousQueryCommand.PassRun> runAtANode(ContinuousQuery query)
      throws StatusException {
    ClusterImage now = image.get();
    List<Integer> nodes = health.running(now.nodes().stayingDataNodes());
    if (nodes.isEmpty()) {
      failed(query, 0, "no DataNode is running");
      return Optional.empty();
    }
    Trouble trouble = troubled.get(query.name());
    int turn = query.name().hashCode() + (trouble == null ? 0 : trouble.failures());
    DataNodeMember node = now.nodes().dataNodes().get(nodes.get(Math.floorMod(turn, nodes.size())));
    // With the progress, a DataNode makes up for missed runs itself.
    long atMs =
        hasProgress(now) || query.discards()
            ? query.latestRunMs(wallClock.nowMs())
            : query.dueAtMs();
    ContinuousQueryRun run =
        new ContinuousQueryRun(
                query.name(),
                query.generation(),
                query.statement(),
                query.zone(),
                query.user(),
                atMs - query.startOffsetMs(),
                atMs - query.endOffsetMs())
            .setProgress(hasProgress(now) ? query.progressOrStart().toBytes() : null);
    try {
      ContinuousQueryRunResp answer;
      do {
        answer =
            calls.operate(
                node,
                client ->
                    run.isSetProgress()
                        ? client.advanceContinuousQuery(run)
                        : new ContinuousQueryRunResp(client.runContinuousQuery(run)));
      } while (answer.getStatus().getCode() == StatusCode.STILL_WORKING && !closed);
      Status status = answer.getStatus();
      if (status.getCode() == StatusCode.STILL_WORKING) {
        return Optional.empty();
      }
      if (status.getCode() != StatusCode.SUCCESS) {
        throw new StatusException(status.getCode(), status.getMessage());
      }
      outcomes.put(
          query.generation(),
          Optional.ofNullable(answer.getFinding())
              .map(found -> Finding.received(found.getCode(), found.getText())));
      if (answer.isSetSources()) {
        order.learn(query.name(), answer.getSources(), answer.getTargets());
      }
      return Optional.of(
          new ContinuousQueryCommand.PassRun(
              query, atMs, Optional.ofNullable(answer.getProgress()).map(QueryProgress::of)));
    } catch (TException e) {
      failed(query, 0, CallFailure.of(node, e).text());
      return Optional.empty();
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
  public synchronized void close() {
    closed = true;
    meters.close();
    executor.shutdown();
  }
}
