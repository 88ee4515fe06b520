package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.Fault;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.List;

/**
 * Kills nodes as soon as an operation is acknowledged, so that it is the last entry in their logs,
 * and restarts them. Recovery treats the end of a log differently from the rest.
 */
record KillAfter(Operation last, Fault.Kill kill) implements Operation {
  /** What can end a log. The first constants have the names of the {@link WriteCall}s. */
  private enum Entry {
    TABLET,
    TABLETS,
    RECORDS,
    DEVICE_RECORDS,
    RECORD,
    SQL,
    BURST,
    DELETE,
    DELETE_SERIES,
    DELETE_DATABASE,
    RECEIVED_CHANGESET
  }

  /** Draws every kind of last entry once before it repeats any. */
  static List<Operation> draw(Mix mix) {
    String device = mix.device();
    Entry entry = mix.inTurn(List.of(Entry.values()));
    Operation last =
        switch (entry) {
          case BURST -> new WriteBurst(mix.edgeNode(), device, mix.timeMs());
          case DELETE -> DeletePoints.draw(mix, mix.edgeNode(), device);
          case DELETE_SERIES -> new DeleteSeries(mix.edgeNode(), mix.pattern(device));
          case DELETE_DATABASE -> new DeleteDatabase(mix.edgeNode(), Mix.databaseOf(device));
          case RECEIVED_CHANGESET -> AwaitPipe.draw(mix);
          case TABLET, TABLETS, RECORDS, DEVICE_RECORDS, RECORD, SQL ->
              WritePoints.draw(
                  mix, mix.edgeNode(), WriteCall.valueOf(entry.name()), device, mix.timeMs());
        };
    Side side = entry == Entry.RECEIVED_CHANGESET ? Side.CLOUD : Side.EDGE;
    Fault.Kill kill =
        new Fault.Kill(
            mix.percent(50) ? mix.topology().nodesOf(side) : mix.topology().dataNodesOf(side), 0);
    return List.of(
        WritePoints.draw(mix, device),
        new KillAfter(last, kill),
        new ReadPoints(mix.edgeNode(), device + ".*"));
  }

  @Override
  public String describe() {
    return last.describe() + "; then " + kill.describe();
  }

  @Override
  public int kills() {
    return kill.kills();
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    driver.alone(
        () -> {
          last.run(driver);
          driver.inject(kill, 0, 0);
        });
    driver.recover();
  }
}
