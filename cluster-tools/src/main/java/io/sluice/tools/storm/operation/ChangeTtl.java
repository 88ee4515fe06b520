package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * SET TTL or UNSET TTL at the edge. Ends when every DataNode shows the change.
 *
 * @param path the database, or one of its devices
 */
record ChangeTtl(NodeName via, String database, String path, boolean set)
    implements StatementOperation {
  private static final String TTL_MS = "86400000";

  /** Draws UNSET TTL, or a write of old points and a TTL that expires them before they are sent. */
  static List<Operation> draw(Mix mix, UnaryOperator<String> pathOfDevice) {
    String device = mix.device();
    ChangeTtl change =
        new ChangeTtl(
            mix.edgeNode(), Mix.databaseOf(device), pathOfDevice.apply(device), mix.percent(60));
    if (!change.set()) {
      return List.of(change);
    }
    long fromMs = mix.topology().ticks(StormModel.PAST_MS) + mix.offsetMs();
    return List.of(WritePoints.draw(mix, mix.edgeNode(), WriteCall.TABLET, device, fromMs), change);
  }

  @Override
  public String statement() {
    return set ? "SET TTL TO " + path + " " + TTL_MS : "UNSET TTL TO " + path;
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    driver.execute(via, "CREATE DATABASE " + database, Statuses.DATABASE_ALREADY_EXISTS);
    if (set) {
      driver.execute(via, statement());
      driver.model().setTtl(path);
    } else {
      driver.execute(via, statement(), Statuses.NO_SUCH_TTL);
      driver.model().unsetTtl(path);
    }
    for (NodeName node : driver.deployment().topology().dataNodesOf(Side.EDGE)) {
      driver.await(
          node,
          "the effect of " + statement(),
          client -> client.texts("SHOW ALL TTL").contains(List.of(path, TTL_MS)) == set);
    }
  }
}
