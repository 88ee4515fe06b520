package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.cluster.Topology;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import java.util.List;

/** Waits until the results of a continuous query at the edge equal the same query over the rows. */
record CompareSummary(NodeName via) implements Operation {
  private static final String SOURCE = "root.summarized.plain_raw";
  private static final String TARGET = "root.summary.sums";
  private static final int QUERY_EXISTS = 1402;
  private static final int WINDOW_TICKS = 100;

  /** The rows are in the distant past, so all of them arrive late. */
  private static final int SPAN_TICKS = 20_000;

  /** Empty windows get no result, so that the pipe can become idle. */
  private static String select(String into, String range, Topology topology) {
    return "SELECT count(m0), last_value(m0) %s FROM %s GROUP BY (%s%d%s) HAVING count(m0) > 0"
        .formatted(into, SOURCE, range, WINDOW_TICKS, topology.precisionOf(Side.EDGE).word());
  }

  /** Draws changes of the source before and during a kill, and the comparison. */
  static List<Operation> draw(Mix mix) {
    Disruption kill = Disruption.drawKill(mix);
    var deletion = new DeletePoints(mix.edgeNode(), SOURCE + ".m0", times(mix));
    return List.of(
        new Create(mix.edgeNode(), mix.topology()),
        write(mix),
        new Disruption(
            kill.fault(), kill.delayMs(), kill.durationMs(), List.of(write(mix), deletion)),
        write(mix),
        new CompareSummary(mix.edgeNode()));
  }

  private static Interval times(Mix mix) {
    return Interval.of(
        mix.topology().ticks(StormModel.PAST_MS) + mix.between(0, SPAN_TICKS / 2),
        mix.logUniform(SPAN_TICKS / 2));
  }

  private static Operation write(Mix mix) {
    return new WritePoints(
        mix.edgeNode(),
        WriteCall.TABLET,
        SOURCE,
        List.of("m0"),
        times(mix),
        WritePoints.SHORT_TEXT_LENGTH);
  }

  /**
   * Returns whether a path of either side is that of the results, which the model does not track.
   */
  static boolean isResult(String path) {
    return path.contains(TARGET.substring(TARGET.indexOf('.')));
  }

  private record Create(NodeName via, Topology topology) implements StatementOperation {
    @Override
    public String statement() {
      return "CREATE CQ sums RESAMPLE EVERY 1s BEGIN "
          + select("INTO " + TARGET + "(n, latest)", "", topology)
          + " END";
    }

    @Override
    public void run(Driver driver) throws ViolationException, InterruptedException {
      driver.execute(via, statement(), QUERY_EXISTS);
    }
  }

  @Override
  public String describe() {
    return via + ": wait until " + TARGET + " equals its query";
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    long past = driver.model().ticks(StormModel.PAST_MS);
    String direct =
        select("", "[%d, %d), ".formatted(past, past + SPAN_TICKS), driver.deployment().topology());
    driver.await(
        via,
        "the results of " + direct + " in " + TARGET,
        client -> client.texts(direct).equals(client.texts("SELECT n, latest FROM " + TARGET)));
  }
}
