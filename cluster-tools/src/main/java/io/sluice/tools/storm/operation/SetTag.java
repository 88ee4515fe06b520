package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.ViolationException;
import java.util.List;

/** Sets the only tag that the storm uses, on an existing series of the edge. */
record SetTag(NodeName via, String path, String value) implements StatementOperation {
  private static final String KEY = "label";
  private static final int VALUES = 1_000_000;

  /** Draws a write that is sure to create its series, and a new tag for one of them. */
  static List<Operation> draw(Mix mix) {
    WritePoints write =
        WritePoints.draw(mix, mix.edgeNode(), WriteCall.SQL, mix.device(), mix.timeMs());
    String path = write.device() + "." + mix.oneOf(write.measurements());
    return List.of(write, new SetTag(mix.edgeNode(), path, "v" + mix.between(1, VALUES)));
  }

  @Override
  public String statement() {
    return "ALTER TIMESERIES " + path + " UPSERT TAGS (" + KEY + "=" + value + ")";
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    driver.execute(via, statement());
    driver.model().setTags(path, "{\"" + KEY + "\":\"" + value + "\"}");
  }
}
