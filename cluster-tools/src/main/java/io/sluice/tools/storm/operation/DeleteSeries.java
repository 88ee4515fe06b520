package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.ViolationException;
import java.util.ArrayList;
import java.util.List;

/** DELETE TIMESERIES at the edge, repeated until it is acknowledged or nothing matches. */
record DeleteSeries(NodeName via, String pattern) implements Operation {
  /** Draws a deletion and a write that creates series again, sometimes with another type. */
  static List<Operation> drawRecreation(Mix mix) {
    String device = mix.device();
    List<Operation> steps = new ArrayList<>();
    if (mix.percent(50)) {
      steps.add(new DeleteSeries(mix.edgeNode(), mix.pattern(device)));
    } else {
      ChangeType change = ChangeType.draw(mix, device);
      steps.add(new DeleteSeries(mix.edgeNode(), mix.percent(50) ? change.path() : device + ".*"));
      steps.add(change);
    }
    steps.add(WritePoints.draw(mix, device));
    return steps;
  }

  private String statement() {
    return "DELETE TIMESERIES " + pattern;
  }

  @Override
  public String describe() {
    return via + ": " + statement();
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    driver.ensure(
        via, Statuses.accepting(Statuses.PATH_NOT_EXIST, client -> client.execute(statement())));
    driver.model().deleteSeries(pattern);
  }
}
