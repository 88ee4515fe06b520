package io.sluice.tools.storm.cluster;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import io.sluice.tools.storm.model.Side;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The size of each of the two clusters.
 *
 * @param configNodes 0 for one standalone process
 * @param replicas of each region
 * @param precisions of the timestamps at the edge and at the cloud
 */
public record Topology(int configNodes, int dataNodes, int replicas, TimeScale precisions) {
  public static final Topology STANDALONE = new Topology(0, 1, 1);

  /** Describes clusters that store milliseconds. */
  public Topology(int configNodes, int dataNodes, int replicas) {
    this(configNodes, dataNodes, replicas, TimeScale.NONE);
  }

  public Topology with(TimeScale units) {
    return new Topology(configNodes, dataNodes, replicas, units);
  }

  public TimePrecision precisionOf(Side side) {
    return side == Side.EDGE ? precisions.coarse() : precisions.fine();
  }

  /** Converts milliseconds to the precision of the edge, which is also that of the model. */
  public long ticks(long ms) {
    return precisions.coarse().fromMs(ms);
  }

  /** Returns the processes of one side that serve clients. */
  public List<NodeName> dataNodesOf(Side side) {
    return configNodes == 0
        ? List.of(new NodeName(side, "standalone"))
        : numbered(side, "datanode", dataNodes).toList();
  }

  /** Returns all processes of one side. */
  public List<NodeName> nodesOf(Side side) {
    return Stream.concat(numbered(side, "confignode", configNodes), dataNodesOf(side).stream())
        .toList();
  }

  /** Returns all processes of both sides. */
  public List<NodeName> nodes() {
    return Stream.of(Side.values()).flatMap(side -> nodesOf(side).stream()).toList();
  }

  private static Stream<NodeName> numbered(Side side, String role, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> new NodeName(side, role + "-" + i));
  }
}
