package io.sluice.datanode.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.rpc.Endpoint;
import io.sluice.datanode.http.HttpFixture;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeStatusTest extends HttpFixture {
  @BeforeEach
  void addRoute() {
    MeterRegistry counters = new SimpleMeterRegistry();
    counters.counter("sluice.mqtt.messages", "result", "stored").increment(3);
    extraRoutes.add(
        new NodeStatus(
                7,
                () ->
                    new Catalog()
                        .setConfigNodes(
                            List.of(
                                new ConfigNodeLocation()
                                    .setId(3)
                                    .setInternal(new Endpoint("host", 9))))
                        .setDataNodes(List.of()),
                counters,
                new NodeProblems(),
                () -> Optional.of(Instant.ofEpochMilli(1_000)),
                () -> 5_000)
            .route());
  }

  private HttpResponse<String> getAsAnn() throws Exception {
    return send("GET", "/api/v1/node", new byte[0], "Authorization", basic("ann", "a-password"));
  }

  @Test
  void answersOnlyUsersWhoMaySeeTheCluster() throws Exception {
    nonQuery("create user ann 'a-password'");
    cluster.grant("ann", "root.a.**", Privilege.READ_TIMESERIES);
    assertThat(getAsAnn().statusCode()).isEqualTo(403);

    cluster.grant("ann", "root.**", Privilege.MAINTAIN);

    assertThat(getAsAnn().body())
        .contains(
            "\"lastBackupAgeMs\":4000",
            "\"mqttConnections\":null",
            "\"mqttStoredMessages\":3",
            "{\"type\":\"ConfigNode\",\"id\":3,\"host\":\"host\",\"port\":9}");
  }
}
