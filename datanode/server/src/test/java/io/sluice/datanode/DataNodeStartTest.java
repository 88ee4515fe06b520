package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.Patience;
import io.sluice.common.config.Settings;
import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.net.FreePorts;
import io.sluice.common.net.InternalServer;
import io.sluice.common.net.TestSecrets;
import io.sluice.common.node.ClusterCertificates;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.membership.FakeConfigNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("essential")
class DataNodeStartTest {
  private static final ClusterSecret SECRET = ClusterSecret.random();

  @TempDir Path folder;

  /** Accepts registrations, but rejects catalog requests while {@code withholds} is set. */
  private static final class WithholdingConfigNode extends FakeConfigNode {
    private final AtomicInteger rejections = new AtomicInteger();
    private volatile boolean withholds = true;

    WithholdingConfigNode() {
      super(UUID.randomUUID().toString());
    }

    @Override
    public synchronized CatalogResp getCatalog(long knownVersion, boolean changes) {
      if (!withholds) {
        return super.getCatalog(knownVersion, changes);
      }
      rejections.incrementAndGet();
      return new CatalogResp(new Status(StatusCode.INTERNAL_ERROR, "unavailable"));
    }
  }

  /** A database may have been deleted while the node was replaying its logs with closed ports. */
  @Test
  void clientsAreNotServedWithTheCatalogOfTheRegistration() throws Exception {
    var configNode = new WithholdingConfigNode();
    try (var server =
        new InternalServer(
            "confignode",
            "127.0.0.1",
            0,
            TestSecrets.member(SECRET.text()),
            new ConfigNodeService.Processor<>(configNode))) {
      server.start();
      Settings settings = settings(server.port());
      var files = new Reconfiguration(() -> settings, settings);
      var certificates =
          ClusterCertificates.open(
              files, List.of("datanode"), Map.of("SLUICE_CLUSTER_SECRET", SECRET.text()));
      var start =
          new FutureTask<>(
              () -> new DataNodeRole().start(settings, certificates, files, why -> {}));
      new Thread(start).start();

      Patience.await().until(() -> start.isDone() || configNode.rejections.get() >= 3);
      boolean startedEarly = start.isDone();
      configNode.withholds = false;
      start.get(60, TimeUnit.SECONDS).close();

      assertThat(startedEarly).isFalse();
    }
  }

  private Settings settings(int configNodePort) throws Exception {
    return Settings.read(
        folder,
        folder,
        Map.of(
            "SLUICE_dn_target_config_node_list", "127.0.0.1:" + configNodePort,
            "SLUICE_dn_rpc_port", String.valueOf(FreePorts.reserve()),
            "SLUICE_dn_internal_port", String.valueOf(FreePorts.reserve()),
            "SLUICE_dn_data_region_consensus_port", String.valueOf(FreePorts.reserve()),
            "SLUICE_dn_metric_prometheus_reporter_port", "0"));
  }
}
