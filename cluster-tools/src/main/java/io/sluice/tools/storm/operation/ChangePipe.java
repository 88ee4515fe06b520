package io.sluice.tools.storm.operation;

import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.cluster.StormClient;
import io.sluice.tools.storm.model.PipeSettings;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/**
 * The statements on the pipe that carries the data. Each is repeated until SHOW PIPES has the
 * resulting status, because a pipe statement is rejected while any Running DataNode is unreachable.
 */
sealed interface ChangePipe extends Operation {
  String PIPE = "storm";
  String SINK = "cloud";

  static Operation drawCreation(Mix mix) {
    long startTimeMs = mix.percent(50) ? 0 : mix.timeMs();
    return new Create(mix.edgeNode(), new PipeSettings(startTimeMs, mix.percent(65)));
  }

  /** Draws DROP PIPE, a few steps without a pipe, and a new pipe. */
  static List<Operation> drawReplacement(Mix mix) {
    List<Operation> steps = new ArrayList<>();
    steps.add(new Drop(mix.edgeNode()));
    steps.addAll(mix.operations(mix.between(0, 2), Activity.Scope.ANY_FAULT));
    steps.add(drawCreation(mix));
    return steps;
  }

  static List<Operation> drawStop(Mix mix) {
    List<Operation> steps = new ArrayList<>();
    steps.add(new Switch(mix.edgeNode(), false));
    steps.addAll(mix.operations(mix.between(1, 5), Activity.Scope.ANY_FAULT));
    steps.add(new Switch(mix.edgeNode(), true));
    return steps;
  }

  /** Returns the pipe's row of SHOW PIPES at the edge. */
  static Optional<Map<String, String>> shown(StormClient client)
      throws IoTDBConnectionException, StatementExecutionException {
    return client.rows("SHOW PIPES").stream().filter(row -> row.get("Name").equals(PIPE)).findAny();
  }

  /** Repeats a statement until the pipe has a status; an empty one means that there is no pipe. */
  private static void reach(Driver driver, NodeName via, String statement, String status)
      throws ViolationException, InterruptedException {
    Driver.Request request =
        Statuses.accepting(StormClient.PIPE_ERROR, client -> client.execute(statement));
    driver.await(
        via,
        "the effect of " + statement,
        client -> {
          request.sendTo(client);
          return shown(client).map(row -> row.get("Status")).orElse("").equals(status);
        });
  }

  /** CREATE PIPE and START PIPE. */
  record Create(NodeName via, PipeSettings settings) implements ChangePipe {
    private String statement() {
      String from = " FROM (select ** from root where time >= " + settings.startTimeMs() + ")";
      return "CREATE PIPE "
          + PIPE
          + " TO "
          + SINK
          + (settings.startTimeMs() == 0 ? "" : from)
          + " WITH SyncDelOp="
          + settings.syncDeletions();
    }

    @Override
    public String describe() {
      return via + ": " + statement() + "; START PIPE " + PIPE;
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      LocalNode sink = driver.deployment().cluster(Side.CLOUD).dataNodes().get(0);
      String address = "(ip='" + sink.place().front() + "',port=" + sink.port("dn_rpc_port") + ")";
      driver.ensure(
          via,
          client -> {
            if (client.shown("SHOW PIPESINK " + SINK).isEmpty()) {
              client.execute("CREATE PIPESINK " + SINK + " AS IoTDB " + address);
            }
          });
      reach(driver, via, statement(), "STOP");
      reach(driver, via, "START PIPE " + PIPE, "RUNNING");
      driver.model().createPipe(settings);
    }
  }

  /** DROP PIPE. */
  record Drop(NodeName via) implements ChangePipe, StatementOperation {
    @Override
    public String statement() {
      return "DROP PIPE " + PIPE;
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      reach(driver, via, statement(), "");
      driver.model().dropPipe();
    }
  }

  /** START PIPE or STOP PIPE, which only delay what the cloud receives. */
  record Switch(NodeName via, boolean start) implements ChangePipe, StatementOperation {
    @Override
    public String statement() {
      return (start ? "START" : "STOP") + " PIPE " + PIPE;
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      reach(driver, via, statement(), start ? "RUNNING" : "STOP");
    }
  }
}
