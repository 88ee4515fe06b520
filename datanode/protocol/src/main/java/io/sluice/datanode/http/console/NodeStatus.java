package io.sluice.datanode.http.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reports this DataNode's disk, MQTT service and last backup, and the nodes that it knows.
 * Thread-safe.
 */
public final class NodeStatus {
  private final int dataNodeId;
  private final Supplier<Catalog> catalog;
  private final MeterRegistry meters;
  private final NodeProblems problems;
  private final Supplier<Optional<Instant>> lastBackup;
  private final WallClock clock;

  /** Creates the endpoint, which reads its figures from {@code meters}. */
  public NodeStatus(
      int dataNodeId,
      Supplier<Catalog> catalog,
      MeterRegistry meters,
      NodeProblems problems,
      Supplier<Optional<Instant>> lastBackup,
      WallClock clock) {
    this.clock = clock;
    this.dataNodeId = dataNodeId;
    this.catalog = catalog;
    this.meters = meters;
    this.problems = problems;
    this.lastBackup = lastBackup;
  }

  /** Returns the route. */
  public Route route() {
    return Route.authenticated(HttpMethod.GET, "/api/v1/node", this::read);
  }

  private Response read(Request request) throws StatusException {
    request.session().requireShowCluster();
    ObjectNode json =
        Json.object()
            .put("dataNodeId", dataNodeId)
            .put("freeDiskBytes", gauge("sluice.disk.free.bytes"))
            .put("totalDiskBytes", gauge("sluice.disk.total.bytes"))
            .put(
                "lastBackupAgeMs",
                lastBackup.get().map(time -> clock.nowMs() - time.toEpochMilli()).orElse(null))
            .put("mqttConnections", gauge("sluice.mqtt.connections"))
            .put("mqttBrokerSubscribed", gauge("sluice.mqtt.broker.subscribed"))
            .put("mqttStoredMessages", messages("stored"))
            .put("mqttRejectedMessages", messages("rejected"));
    problems.messages().forEach(json.putArray("problems")::add);
    ArrayNode nodes = json.putArray("nodes");
    Catalog known = catalog.get();
    known.getConfigNodes().forEach(one -> add(nodes, "ConfigNode", one.getId(), one.getInternal()));
    known.getDataNodes().forEach(one -> add(nodes, "DataNode", one.getId(), one.getInternal()));
    return Response.json(HttpResponseStatus.OK, json);
  }

  private static void add(ArrayNode nodes, String type, int id, Endpoint internal) {
    nodes
        .addObject()
        .put("type", type)
        .put("id", id)
        .put("host", internal.getHost())
        .put("port", internal.getPort());
  }

  /** Returns null if the gauge does not exist, because its service is not enabled. */
  private Long gauge(String name) {
    Gauge gauge = meters.find(name).gauge();
    return gauge == null ? null : Long.valueOf((long) gauge.value());
  }

  private long messages(String result) {
    return meters.find("sluice.mqtt.messages").tag("result", result).counters().stream()
        .mapToLong(counter -> (long) counter.count())
        .sum();
  }
}
