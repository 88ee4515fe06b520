package io.sluice.tools.storm.operation;

import io.sluice.cli.time.ElapsedClock;
import io.sluice.tools.storm.cluster.Deployment;
import io.sluice.tools.storm.cluster.Fault;
import io.sluice.tools.storm.cluster.FaultInjector;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.cluster.Refusals;
import io.sluice.tools.storm.cluster.SessionCache;
import io.sluice.tools.storm.cluster.StormClient;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/**
 * Runs operations one after another and prints them as the history.
 *
 * <p>A request may fail only while a fault affects the edge, or with a status that asks for a
 * retry. Its outcome is then unknown, and it may still be on its way. The driver therefore ends the
 * fault, waits until every region answers, and waits {@link #LATE_REQUEST_MS_MAX} more. The model
 * assumes that the request has taken effect by then or never will. Confined to one thread.
 */
public final class Driver implements AutoCloseable {
  private static final long LATE_REQUEST_MS_MAX = 3_000;
  private static final long RECOVERY_MS_MAX = 120_000;
  private static final long POLL_MS = 100;

  /** No leader, no memory for writes, a timeout. A busy machine causes these without a fault. */
  private static final Set<Integer> RETRY_STATUSES = Set.of(306, 606, 720);

  private final Deployment deployment;
  private final StormModel model;
  private final SessionCache sessions;
  private final Refusals refusals;
  private final Lock backgroundWrites;
  private final boolean regionsMove;
  private final PrintWriter out;
  private final long startedMs = ElapsedClock.SYSTEM.nowMs();
  private Optional<FaultInjector> injector = Optional.empty();
  private int step;

  /** A request to one DataNode that has a result. */
  interface Query<T> {
    T sendTo(StormClient client)
        throws IoTDBConnectionException, StatementExecutionException, ViolationException;
  }

  /** A request to one DataNode that returns normally if it is acknowledged. */
  interface Request {
    void sendTo(StormClient client)
        throws IoTDBConnectionException, StatementExecutionException, ViolationException;
  }

  /** A part of an operation. */
  interface Action {
    void run() throws ViolationException, IOException, InterruptedException;
  }

  /**
   * Creates a driver for clusters that are running.
   *
   * @param backgroundWrites while this lock is held, no other client writes
   * @param regionsMove whether another client moves replicas, so that any request may fail
   */
  public Driver(
      Deployment deployment,
      StormModel model,
      Refusals refusals,
      Lock backgroundWrites,
      boolean regionsMove,
      PrintWriter out) {
    this.deployment = deployment;
    this.model = model;
    this.sessions = new SessionCache(deployment);
    this.refusals = refusals;
    this.backgroundWrites = backgroundWrites;
    this.regionsMove = regionsMove;
    this.out = out;
  }

  /** Prints an operation as the next step and runs it. */
  public void perform(Operation operation)
      throws ViolationException, IOException, InterruptedException {
    double seconds = (ElapsedClock.SYSTEM.nowMs() - startedMs) / 1e3;
    String indent = injector.isPresent() ? "  " : "";
    out.printf(Locale.ROOT, "%7.1f s %4d  %s%s%n", seconds, ++step, indent, operation.describe());
    operation.run(this);
  }

  /** Returns the number of the current step. */
  public int step() {
    return step;
  }

  /** Adds a remark on the current step to the history. */
  void note(String text) {
    out.println(" ".repeat(18) + "-> " + text);
  }

  StormModel model() {
    return model;
  }

  Deployment deployment() {
    return deployment;
  }

  /** Runs an action while no other client writes. */
  void alone(Action action) throws ViolationException, IOException, InterruptedException {
    backgroundWrites.lockInterruptibly();
    try {
      action.run();
    } finally {
      backgroundWrites.unlock();
    }
  }

  /** Sends a request once. Returns false if its outcome is unknown. */
  boolean attempt(NodeName via, Request request) throws ViolationException, InterruptedException {
    return tryOnce(via, acknowledged(request)).isPresent();
  }

  /** Repeats an idempotent request until it is acknowledged. */
  void ensure(NodeName via, Request request) throws ViolationException, InterruptedException {
    ask(via, acknowledged(request));
  }

  /** Repeats an idempotent statement until it is acknowledged. */
  void execute(NodeName via, String statement) throws ViolationException, InterruptedException {
    ensure(via, client -> client.execute(statement));
  }

  /** Repeats a statement until it is acknowledged or fails with the status that means "done". */
  void execute(NodeName via, String statement, int doneStatus)
      throws ViolationException, InterruptedException {
    ensure(via, Statuses.accepting(doneStatus, client -> client.execute(statement)));
  }

  /** Repeats an idempotent query until it has a result. */
  <T> T ask(NodeName via, Query<T> query) throws ViolationException, InterruptedException {
    long deadlineMs = ElapsedClock.SYSTEM.nowMs() + RECOVERY_MS_MAX;
    Optional<T> result = tryOnce(via, query);
    for (int retries = 0; result.isEmpty(); retries++) {
      if (retries > 0 && ElapsedClock.SYSTEM.nowMs() > deadlineMs) {
        throw new ViolationException(via + " keeps rejecting the request");
      }
      result = tryOnce(via, query);
    }
    return result.get();
  }

  /** Repeats a query until it returns true. */
  void await(NodeName via, String expectation, Query<Boolean> condition)
      throws ViolationException, InterruptedException {
    long deadlineMs = ElapsedClock.SYSTEM.nowMs() + RECOVERY_MS_MAX;
    while (!ask(via, condition)) {
      if (ElapsedClock.SYSTEM.nowMs() > deadlineMs) {
        throw new ViolationException(via + " never shows " + expectation);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
  }

  private static Query<Boolean> acknowledged(Request request) {
    return client -> {
      request.sendTo(client);
      return true;
    };
  }

  private <T> Optional<T> tryOnce(NodeName via, Query<T> query)
      throws ViolationException, InterruptedException {
    Exception failure;
    long sentMs = ElapsedClock.SYSTEM.nowMs();
    try {
      return Optional.of(query.sendTo(sessions.at(via)));
    } catch (IoTDBConnectionException | StatementExecutionException | RuntimeException e) {
      // The client library reports some lost connections with a NullPointerException.
      failure = e;
    }
    if (!mayFail() && !Statuses.allIn(failure, RETRY_STATUSES)) {
      throw new ViolationException("a request to " + via + " failed without a fault", failure);
    }
    refusals.add(failure);
    note("outcome unknown after " + (ElapsedClock.SYSTEM.nowMs() - sentMs) + " ms: " + failure);
    recover();
    TimeUnit.MILLISECONDS.sleep(LATE_REQUEST_MS_MAX);
    return Optional.empty();
  }

  /** Returns whether a DataNode of the edge may be unreachable, so that any request may fail. */
  boolean mayFail() {
    return regionsMove || injector.map(active -> active.fault().affectsEdge()).orElse(false);
  }

  /** Starts a fault; see {@link FaultInjector}. No other fault may be active. */
  void inject(Fault fault, int delayMs, int durationMs)
      throws ViolationException, IOException, InterruptedException {
    deployment.requireAlive();
    model.faultInjected();
    injector = Optional.of(new FaultInjector(deployment, fault, delayMs, durationMs));
  }

  /** Waits until the fault is over and every DataNode reaches all regions and a ConfigNode. */
  void recover() throws ViolationException, InterruptedException {
    endFault();
    sessions.closeAll();
    long deadlineMs = ElapsedClock.SYSTEM.nowMs() + RECOVERY_MS_MAX;
    for (Side side : Side.values()) {
      for (NodeName node : deployment.topology().dataNodesOf(side)) {
        awaitService(node, deadlineMs);
      }
    }
  }

  private void awaitService(NodeName node, long deadlineMs)
      throws ViolationException, InterruptedException {
    while (true) {
      deployment.requireAlive();
      try {
        sessions.at(node).rows("SHOW PIPESINKS");
        sessions.at(node).rows("COUNT TIMESERIES root.**");
        return;
      } catch (IoTDBConnectionException | StatementExecutionException | RuntimeException e) {
        if (ElapsedClock.SYSTEM.nowMs() > deadlineMs) {
          throw new ViolationException(node + " does not serve its data after the fault", e);
        }
        sessions.closeAll();
        TimeUnit.MILLISECONDS.sleep(POLL_MS);
      }
    }
  }

  private void endFault() throws ViolationException, InterruptedException {
    Optional<FaultInjector> active = injector;
    injector = Optional.empty();
    if (active.isPresent()) {
      active.get().awaitEnd();
    }
  }

  /** Waits for an active fault to end, so that it starts no process after the run. */
  @Override
  public void close() throws ViolationException, InterruptedException {
    endFault();
    sessions.closeAll();
  }
}
