package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.ViolationException;
import java.util.List;
import java.util.Objects;

/** SET TTL or UNSET TTL at the edge. Ends when every DataNode shows the change. */
record ChangeTtl(NodeName via, String database, boolean set) implements StatementOperation {
  private static final String TTL_MS = "86400000";

  /** Draws UNSET TTL, or a write of old points and a TTL that expires them before they are sent. */
  static List<Operation> draw(Mix mix) {
    String device = mix.device();
    ChangeTtl change = new ChangeTtl(mix.edgeNode(), Mix.databaseOf(device), mix.percent(60));
    if (!change.set()) {
      return List.of(change);
    }
    long fromMs = StormModel.PAST_MS + mix.offsetMs();
    return List.of(WritePoints.draw(mix, mix.edgeNode(), WriteCall.TABLET, device, fromMs), change);
  }

  @Override
  public String statement() {
    return set ? "SET TTL TO " + database + " " + TTL_MS : "UNSET TTL TO " + database;
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    driver.execute(via, "CREATE DATABASE " + database, Statuses.DATABASE_ALREADY_EXISTS);
    driver.execute(via, statement());
    if (set) {
      driver.model().setTtl(database);
    } else {
      driver.model().unsetTtl(database);
    }
    for (NodeName node : driver.deployment().topology().dataNodesOf(Side.EDGE)) {
      driver.await(
          node,
          "the effect of " + statement(),
          client ->
              client.rows("SHOW TTL ON " + database).stream()
                  .anyMatch(row -> Objects.equals(row.get("TTL"), set ? TTL_MS : null)));
    }
  }
}
