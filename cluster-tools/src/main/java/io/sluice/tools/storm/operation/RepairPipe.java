package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** REPAIR PIPE, which restores the points that are missing or changed at the cloud. */
record RepairPipe(NodeName via) implements StatementOperation {
  private static final int EDITED_ROWS_MAX = 2_000;

  /** Draws a write or a deletion by a client of the cloud, a comparison and often a repair. */
  static List<Operation> drawAfterEdit(Mix mix) {
    List<Operation> steps = new ArrayList<>();
    steps.add(AwaitPipe.draw(mix));
    if (mix.percent(50)) {
      steps.add(DeletePoints.draw(mix, mix.cloudNode(), mix.device()));
    } else {
      steps.add(
          new WritePoints(
              mix.cloudNode(),
              WriteCall.TABLET,
              mix.device(),
              List.of(ChangeType.FIXED_MEASUREMENT),
              Interval.of(mix.timeMs(), mix.logUniform(EDITED_ROWS_MAX)),
              WritePoints.SHORT_TEXT_LENGTH));
    }
    steps.add(CompareSides.draw(mix));
    if (mix.percent(50)) {
      steps.add(new RepairPipe(mix.edgeNode()));
    }
    return steps;
  }

  @Override
  public String statement() {
    return "REPAIR PIPE " + ChangePipe.PIPE;
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    driver.alone(
        () -> {
          driver.ask(via, client -> client.rows(statement()));
          driver.model().sendAgain("root.**");
        });
  }
}
