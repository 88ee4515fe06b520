package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import java.util.ArrayList;
import java.util.List;
import org.apache.iotdb.rpc.StatementExecutionException;

/** DELETE DATABASE at the edge, repeated until it is acknowledged or the database is gone. */
record DeleteDatabase(NodeName via, String database) implements StatementOperation {
  /**
   * Draws a deletion and a write that creates the database again. Often a wildcard deletion follows
   * immediately at another DataNode, which may not have heard of the new database yet.
   */
  static List<Operation> drawRecreation(Mix mix) {
    String device = mix.device();
    List<Operation> steps = new ArrayList<>();
    steps.add(new DeleteDatabase(mix.edgeNode(), Mix.databaseOf(device)));
    if (mix.percent(30)) {
      steps.add(ChangeType.draw(mix, device));
    }
    WritePoints write = WritePoints.draw(mix, device);
    steps.add(write);
    if (mix.percent(50)) {
      NodeName other = mix.edgeNodeOtherThan(write.via());
      Interval firstRow = Interval.of(write.times().fromMs(), 1);
      steps.add(new DeletePoints(other, Mix.inEveryDatabase(device), firstRow));
    }
    return steps;
  }

  @Override
  public String statement() {
    return "DELETE DATABASE " + database;
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    StormModel model = driver.model();
    Driver.Request delete =
        client -> {
          try {
            client.execute(statement());
          } catch (StatementExecutionException e) {
            // FORCE also skips the wait for unreachable nodes, so it is not the first choice.
            if (e.getStatusCode() != Statuses.PIPE_ERROR
                || model.seriesMatching(Side.EDGE, database + ".**").stream()
                    .noneMatch(model::mayBeQuarantined)) {
              throw e;
            }
            client.execute(statement() + " FORCE");
          }
        };
    driver.ensure(via, Statuses.accepting(Statuses.PATH_NOT_EXIST, delete));
    model.dropDatabase(database);
  }
}
