package io.sluice.tools.storm.operation;

import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.cluster.StormClient;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.PipeSettings;
import io.sluice.tools.storm.model.Prefix;
import io.sluice.tools.storm.model.Selection;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/**
 * The statements on the pipe that carries the data. One that changes the status is repeated until
 * SHOW PIPES has the result, because a pipe statement is rejected while any Running DataNode is
 * unreachable.
 */
sealed interface ChangePipe extends Operation {
  String PIPE = "storm";
  String SINK = "cloud";

  static Operation drawCreation(Mix mix) {
    Selection selection = drawSelection(mix);
    NodeName via = mix.edgeNode();
    boolean syncDeletions = mix.percent(65);
    boolean syncProperties = mix.has(Activity.TAGS) && mix.percent(75);
    return new Create(
        via, new PipeSettings(selection, mix.nextPrefix(), syncDeletions, syncProperties));
  }

  /** Draws a start time, and in a seed with selections also series and an end time. */
  private static Selection drawSelection(Mix mix) {
    Interval times = mix.percent(50) ? Interval.ALL : Interval.from(mix.timeMs());
    if (!mix.has(Activity.SELECT) && !mix.has(Activity.ALTER_PIPE)) {
      return Selection.ofTimes(times);
    }
    long endMs = mix.timeMs();
    if (mix.percent(50) && endMs > times.fromMs()) {
      times = new Interval(times.fromMs(), endMs);
    }
    List<String> measurements = mix.percent(40) ? List.of("*") : mix.someOf(mix.measurements());
    String device = mix.device();
    List<String> sources =
        List.of(
            "root.**",
            "root.storm.*",
            Mix.databaseOf(mix.device()) + ".**",
            device,
            Mix.namesakes(mix.device()));
    return new Selection(measurements, mix.someOf(sources), times);
  }

  /** Draws a new selection, often for a stopped pipe with a backlog. */
  static List<Operation> drawAlteration(Mix mix) {
    Operation alter = new Alter(mix.edgeNode(), drawSelection(mix));
    if (mix.percent(50)) {
      return List.of(alter);
    }
    List<Operation> steps = drawStop(mix);
    steps.add(steps.size() - 1, alter);
    return steps;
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

  /** Draws another order of the backlog, and then a backlog. */
  static List<Operation> drawOrder(Mix mix) {
    List<String> priorities =
        mix.percent(50) ? List.of() : mix.someOf(List.of(mix.device() + ".*", "root.**.s1"));
    List<Operation> steps = drawStop(mix);
    steps.add(0, new SetOrder(mix.edgeNode(), mix.percent(80), priorities));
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

  private static String address(Driver driver, NodeName cloudNode, String attribute) {
    LocalNode node = driver.deployment().node(cloudNode);
    return "("
        + attribute
        + "='"
        + node.place().front()
        + "',port="
        + node.port("dn_rpc_port")
        + ")";
  }

  /** CREATE PIPE and START PIPE. */
  record Create(NodeName via, PipeSettings settings) implements ChangePipe {
    private String statement() {
      Selection selection = settings.selection();
      return "CREATE PIPE "
          + PIPE
          + " TO "
          + SINK
          + (selection.equals(Selection.ofTimes(Interval.ALL)) ? "" : " FROM (" + selection + ")")
          + " WITH SyncDelOp="
          + settings.syncDeletions()
          + (settings.syncProperties() ? ", SyncProperties=true" : "")
          + (settings.prefix().equals(Prefix.NONE)
              ? ""
              : ", prefix='" + settings.prefix().path() + "'");
    }

    @Override
    public String describe() {
      return via + ": " + statement() + "; START PIPE " + PIPE;
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      boolean allReachable =
          !driver.mayFail()
              && driver.ask(via, client -> client.rows("SHOW DATANODES")).stream()
                  .allMatch(node -> node.get("Status").equals("Running"));
      String address =
          address(driver, driver.deployment().topology().dataNodesOf(Side.CLOUD).get(0), "ip");
      driver.ensure(
          via,
          client -> {
            if (client.shown("SHOW PIPESINK " + SINK).isEmpty()) {
              client.execute("CREATE PIPESINK " + SINK + " AS IoTDB " + address);
            }
          });
      reach(driver, via, statement(), "STOP");
      reach(driver, via, "START PIPE " + PIPE, "RUNNING");
      driver.model().createPipe(settings, allReachable);
    }
  }

  /** ALTER PIPE, which replaces the selection. */
  record Alter(NodeName via, Selection selection) implements ChangePipe, StatementOperation {
    @Override
    public String statement() {
      return "ALTER PIPE " + PIPE + " FROM (" + selection + ")";
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      if (driver.ask(via, this::tryOn)) {
        driver.model().alterPipe(selection);
      }
    }

    /** Returns false if the pipe must first send rows again, which changes nothing. */
    private boolean tryOn(StormClient client)
        throws IoTDBConnectionException, StatementExecutionException {
      try {
        client.execute(statement());
        return true;
      } catch (StatementExecutionException e) {
        if (e.getStatusCode() == Statuses.EXECUTE_ERROR) {
          return false;
        }
        throw e;
      }
    }
  }

  /** ALTER PIPESINK to a DataNode of the same cloud. The pipe must neither skip nor repeat data. */
  record MoveSink(NodeName via, NodeName cloudNode) implements ChangePipe {
    @Override
    public String describe() {
      return via + ": ALTER PIPESINK " + SINK + " to " + cloudNode;
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      driver.execute(via, "ALTER PIPESINK " + SINK + " " + address(driver, cloudNode, "host"));
    }
  }

  /** ALTER PIPESINK of the linger, which only delays what the cloud receives. */
  record SetLinger(NodeName via, int ms) implements ChangePipe, StatementOperation {
    @Override
    public String statement() {
      return "ALTER PIPESINK " + SINK + " (linger_ms=" + ms + ")";
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      driver.execute(via, statement());
    }
  }

  /** ALTER PIPESINK of the backlog's order, which must not change what the cloud has in the end. */
  record SetOrder(NodeName via, boolean liveFirst, List<String> priorities)
      implements ChangePipe, StatementOperation {
    @Override
    public String statement() {
      return "ALTER PIPESINK %s (backlog_order='%s', priority='%s')"
          .formatted(SINK, liveFirst ? "live_first" : "in_order", String.join(", ", priorities));
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      driver.execute(via, statement());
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
