package io.sluice.tools.storm;

import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.cluster.Deployment;
import io.sluice.tools.storm.cluster.Refusals;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import io.sluice.tools.storm.operation.Activity;
import io.sluice.tools.storm.operation.Driver;
import io.sluice.tools.storm.operation.Mix;
import io.sluice.tools.storm.operation.Operation;
import io.sluice.tools.storm.operation.StormScript;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/** Runs one seed on new clusters and prints its history and result. Confined to one thread. */
final class StormRun {
  private static final long ANSWER_MS_MAX = 60_000;
  private static final int ERRORS_SHOWN_MAX = 20;

  private final StormPlan plan;
  private final PrintWriter out;
  private final Refusals refusals = new Refusals();

  StormRun(StormPlan plan, PrintWriter out) {
    this.plan = plan;
    this.out = out;
  }

  /** Returns whether the clusters behaved as the model allows. */
  boolean run(Path folder, LocalNode.Launcher launcher)
      throws IOException,
          InterruptedException,
          IoTDBConnectionException,
          StatementExecutionException {
    Mix mix = new Mix(plan.seed(), plan.topology(), plan.activities());
    List<Operation> steps = StormScript.draw(mix, plan.points(), plan.steps(), plan.kills());
    out.println("seed " + plan.seed() + ": " + mix + ", " + StormScript.kills(steps) + " kills");
    out.println(plan.replayCommand());
    boolean partitions = plan.activities().contains(Activity.PARTITION);
    try (Deployment deployment =
        new Deployment(
            plan.topology(),
            partitions,
            plan.protocols(),
            plan.activities().contains(Activity.FULL_DISK),
            folder,
            launcher)) {
      deployment.start();
      try {
        perform(steps, deployment);
        printErrors(deployment);
        return true;
      } catch (ViolationException e) {
        printErrors(deployment);
        deployment.keepFiles();
        out.println("VIOLATION in the last step of seed " + plan.seed() + ": " + e.getMessage());
        out.println("replay it with: " + plan.replayCommand());
        return false;
      }
    }
  }

  private void perform(List<Operation> steps, Deployment deployment)
      throws ViolationException,
          IOException,
          InterruptedException,
          IoTDBConnectionException,
          StatementExecutionException {
    StormModel model = new StormModel(plan.topology().precisionOf(Side.EDGE));
    // Fair, so that busy writers cannot starve a comparison.
    ReadWriteLock writes = new ReentrantReadWriteLock(true);
    try (BackgroundClients clients =
            new BackgroundClients(plan, deployment, model, writes.readLock(), refusals);
        Driver driver =
            new Driver(deployment, model, refusals, writes.writeLock(), plan.moves(), out)) {
      clients.start();
      for (Operation step : steps.subList(0, steps.size() - 1)) {
        driver.perform(step);
      }
      clients.finish(out);
      driver.perform(steps.get(steps.size() - 1));
      for (Operation check : StormScript.finalChecks(plan.topology())) {
        driver.perform(check);
      }
      deployment.requireAlive();
    }
    if (refusals.slowestMs() > ANSWER_MS_MAX) {
      throw new ViolationException("a client waited " + refusals.slowestMs() + " ms for an answer");
    }
  }

  private void printErrors(Deployment deployment) throws IOException {
    out.println(refusals.total() + " requests were rejected, cut off or slow");
    refusals
        .byKind()
        .forEach((kind, count) -> out.printf(Locale.ROOT, "  %6d x %s%n", count, kind));
    List<String> errors = deployment.loggedErrors();
    out.println(errors.size() + " lines of level ERROR in the nodes' logs");
    errors.stream().limit(ERRORS_SHOWN_MAX).forEach(line -> out.println("  " + line));
  }
}
