package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.ViolationException;
import java.util.ArrayList;
import java.util.List;

/** DELETE TIMESERIES at the edge, repeated until it is acknowledged or nothing matches. */
record DeleteSeries(NodeName via, String pattern) implements StatementOperation {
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

  @Override
  public String statement() {
    return "DELETE TIMESERIES " + pattern;
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    driver.execute(via, statement(), Statuses.PATH_NOT_EXIST);
    driver.model().deleteSeries(pattern);
  }
}
