package io.sluice.tools.storm;

import io.sluice.common.time.TimePrecision;
import io.sluice.tools.storm.cluster.Topology;
import io.sluice.tools.storm.operation.Activity;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The options of one storm.
 *
 * @param seed decides every step and every value that is written
 * @param activities what the seed mixes
 * @param steps how many activities are drawn
 * @param kills how many times SIGKILL is sent, at least
 * @param points in the edge before the pipe starts
 * @param writers that append rows in the background, one thread each
 * @param statementClients that issue pipe statements in the background, one thread each
 * @param moves whether replicas are moved between DataNodes in the background
 * @param protocols whether some writes use MQTT and line protocol
 */
record StormPlan(
    long seed,
    Topology topology,
    Set<Activity> activities,
    int steps,
    int kills,
    long points,
    int writers,
    int statementClients,
    boolean moves,
    boolean protocols) {

  /** Returns the command that runs the same steps again. */
  String replayCommand() {
    String nodes =
        topology.configNodes() == 0
            ? " --standalone"
            : " --config-nodes="
                + topology.configNodes()
                + " --data-nodes="
                + topology.dataNodes()
                + " --replicas="
                + topology.replicas();
    return "./sluice storm --seed="
        + seed
        + " --steps="
        + steps
        + " --kills="
        + kills
        + " --points="
        + points
        + " --writers="
        + writers
        + nodes
        + (topology.precisions().fine() == TimePrecision.MILLISECOND
            ? ""
            : " --precision=%s --cloud-precision=%s"
                .formatted(
                    topology.precisions().coarse().word(), topology.precisions().fine().word()))
        + (statementClients > 0 ? " --statement-clients=" + statementClients : "")
        + (moves ? " --moves" : "")
        + (protocols ? " --protocols" : "")
        + " --mix="
        + activities.stream().sorted().map(Activity::toString).collect(Collectors.joining(","));
  }
}
