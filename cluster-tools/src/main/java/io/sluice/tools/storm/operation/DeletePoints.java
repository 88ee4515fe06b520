package io.sluice.tools.storm.operation;

import io.sluice.common.time.TimeRange;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;

/** DELETE FROM, at the edge or below the pipe's prefix at the cloud. */
record DeletePoints(NodeName via, String pattern, Interval times) implements StatementOperation {
  static DeletePoints draw(Mix mix, NodeName via, String device) {
    return new DeletePoints(via, mix.pattern(device), mix.deletedTimes());
  }

  @Override
  public String statement() {
    String where = " WHERE time >= " + times.fromMs() + " AND time < " + times.toMs();
    return "DELETE FROM " + pattern + (times.equals(Interval.ALL) ? "" : where);
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {

    if (via.side() == Side.CLOUD) {
      String atCloud = driver.model().pipe().prefix().atCloud(pattern);
      TimeRange fine =
          driver
              .deployment()
              .topology()
              .precisions()
              .toFine(new TimeRange(times.fromMs(), times.toMs() - 1));
      Interval stored =
          new Interval(
              fine.first(), times.toMs() == Long.MAX_VALUE ? Long.MAX_VALUE : fine.last() + 1);
      driver.execute(via, new DeletePoints(via, atCloud, stored).statement());
      driver.model().deleteAtCloud(pattern, times);
    } else {
      boolean acknowledged = driver.attempt(via, client -> client.execute(statement()));
      driver.model().deletePoints(pattern, times, acknowledged);
    }
  }
}
