package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;

/** DELETE FROM, at the edge or at the cloud. */
record DeletePoints(NodeName via, String pattern, Interval times) implements Operation {
  static DeletePoints draw(Mix mix, NodeName via, String device) {
    return new DeletePoints(via, mix.pattern(device), mix.deletedTimes());
  }

  private String statement() {
    String where = " WHERE time >= " + times.fromMs() + " AND time < " + times.toMs();
    return "DELETE FROM " + pattern + (times.equals(Interval.ALL) ? "" : where);
  }

  @Override
  public String describe() {
    return via + ": " + statement();
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    Driver.Request request = client -> client.execute(statement());
    if (via.side() == Side.CLOUD) {
      driver.ensure(via, request);
      driver.model().deleteAtCloud(pattern, times);
    } else {
      driver.model().deletePoints(pattern, times, driver.attempt(via, request));
    }
  }
}
