package io.sluice.tools.storm;

import io.sluice.cli.time.ElapsedClock;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.cluster.Deployment;
import io.sluice.tools.storm.cluster.Refusals;
import io.sluice.tools.storm.cluster.StormClient;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/** The clients that run beside the steps of a storm, one thread each. Confined to one thread. */
final class BackgroundClients implements AutoCloseable {
  private static final long AGREEMENT_MS_MAX = 90_000;
  private static final long POLL_MS = 500;

  private final LocalCluster edge;
  private final List<BackgroundWriter> writers = new ArrayList<>();
  private final List<StatementClient> statementClients = new ArrayList<>();
  private final List<RegionMover> movers = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  /**
   * Creates the clients of a plan without starting them.
   *
   * @param writePermit held by each writer during a write
   */
  BackgroundClients(
      StormPlan plan,
      Deployment deployment,
      StormModel model,
      Lock writePermit,
      Refusals refusals) {
    edge = deployment.cluster(Side.EDGE);
    List<InetSocketAddress> nodes =
        edge.dataNodes().stream().map(LocalNode::clientAddress).toList();
    for (int i = 0; i < plan.writers(); i++) {
      RetriedWrite write = new RetriedWrite(nodes.get(i % nodes.size()), refusals);
      writers.add(new BackgroundWriter(i, plan.seed(), model, writePermit, write));
      threads.add(new Thread(writers.get(i), "writer-" + i));
    }
    for (int i = 0; i < plan.statementClients(); i++) {
      statementClients.add(new StatementClient(i, plan.seed(), nodes, refusals));
      threads.add(new Thread(statementClients.get(i), "statements-" + i));
    }
    if (plan.moves()) {
      for (Side side : Side.values()) {
        int replicas = plan.topology().replicas();
        RegionMover mover =
            new RegionMover(deployment.cluster(side), replicas, plan.seed(), refusals);
        movers.add(mover);
        threads.add(new Thread(mover, "mover-" + side));
      }
    }
  }

  void start() throws IoTDBConnectionException, StatementExecutionException {
    if (!statementClients.isEmpty()) {
      try (StormClient client = StormClient.at(edge.dataNodes().get(0).clientAddress())) {
        client.execute("CREATE PIPESINK nowhere AS IoTDB (ip='127.0.0.1',port=1)");
      }
    }
    threads.forEach(Thread::start);
  }

  /** Lets each client finish its current request, then checks what the clients have seen. */
  void finish(PrintWriter out) throws ViolationException, InterruptedException {
    writers.forEach(BackgroundWriter::stop);
    statementClients.forEach(StatementClient::stop);
    movers.forEach(RegionMover::stop);
    for (Thread thread : threads) {
      thread.join();
    }
    for (BackgroundWriter writer : writers) {
      if (writer.failure().isPresent()) {
        throw new ViolationException("a background writer gave up", writer.failure().get());
      }
    }
    if (!movers.isEmpty()) {
      int accepted = movers.stream().mapToInt(RegionMover::accepted).sum();
      out.println(accepted + " statements on regions were accepted");
    }
    for (StatementClient client : statementClients) {
      out.println("answers to a client's statements: " + client.countByAnswer());
      if (!client.lies().isEmpty()) {
        throw new ViolationException("answers contradict SHOW PIPES: " + client.lies());
      }
    }
    awaitEqualPipeTables();
  }

  private void awaitEqualPipeTables() throws ViolationException, InterruptedException {
    List<PipeBelief> beliefs =
        statementClients.stream().flatMap(client -> client.touched().stream()).toList();
    long deadlineMs = ElapsedClock.SYSTEM.nowMs() + AGREEMENT_MS_MAX;
    while (true) {
      List<String> differences;
      try {
        differences = PipeTables.differences(edge, beliefs);
      } catch (IoTDBConnectionException | StatementExecutionException | IOException e) {
        differences = List.of(e.toString());
      }
      if (differences.isEmpty()) {
        return;
      }
      if (ElapsedClock.SYSTEM.nowMs() > deadlineMs) {
        throw new ViolationException("the pipe tables differ: " + differences);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
  }

  /** Ends the clients that still run because a violation has ended the storm. */
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
