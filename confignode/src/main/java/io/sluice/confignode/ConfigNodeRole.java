package io.sluice.confignode;

import io.sluice.common.config.HostPort;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.continuous.QueryReview;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.metrics.MetricsAccess;
import io.sluice.common.metrics.MetricsEndpoint;
import io.sluice.common.net.NodeTls;
import io.sluice.common.net.PortCheck;
import io.sluice.common.node.ClusterCertificates;
import io.sluice.common.node.LastStop;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.node.NodeFault;
import io.sluice.common.node.NodeRole;
import io.sluice.common.node.NodeStartException;
import io.sluice.common.node.PlainNetworks;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.node.SeenConfigNodes;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.ConfigNodeOptions.Tuning;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.senders.SenderLockouts;
import io.sluice.confignode.thrift.JoinConverter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** A ConfigNode as the settings describe it. */
public final class ConfigNodeRole implements NodeRole {
  @Override
  public String name() {
    return "confignode";
  }

  @Override
  public void dryRun(Settings settings, PortCheck.Rule ports)
      throws IOException, SettingsException {
    checkPorts(settings, ports);
    var unused = new PlainNetworks(settings);
    NodeFolder.requireCluster(
        settings.folder(Parameters.CN_SYSTEM_DIR), settings.get(Parameters.CLUSTER_NAME));
  }

  @Override
  public List<String> lockouts(Settings settings) throws IOException {
    ClusterImage image = NodeFolder.metadataIn(settings.folder(Parameters.CN_SYSTEM_DIR));
    return Stream.of(
            RootLockout.of(image, settings.hasNode("datanode"), System.getenv()).stream(),
            SenderLockouts.of(settings, image).stream(),
            GatewayLockout.of(image).stream())
        .flatMap(steps -> steps)
        .toList();
  }

  @Override
  public List<String> reviews(Settings settings) throws IOException {
    var review =
        new UpgradeReview(
            NodeFolder.metadataIn(settings.folder(Parameters.CN_SYSTEM_DIR)),
            ServiceLoader.load(QueryReview.class).findFirst().orElseThrow(),
            settings.precision());
    return Stream.concat(review.lines().stream(), UpgradeReview.ofIntervals(settings::text))
        .toList();
  }

  private static void checkPorts(Settings settings, PortCheck.Rule rule) throws IOException {
    for (var port :
        List.of(
            Parameters.CN_INTERNAL_PORT,
            Parameters.CN_CONSENSUS_PORT,
            Parameters.CN_METRICS_PORT)) {
      rule.require(settings, Parameters.CN_INTERNAL_ADDRESS, port);
    }
  }

  @Override
  public AutoCloseable start(
      Settings settings,
      ClusterCertificates certificates,
      Reconfiguration reconfiguration,
      NodeFault fault)
      throws NodeStartException {
    MetricsEndpoint metrics = null;
    boolean started = false;
    try {
      checkPorts(settings, PortCheck::requireFree);
      var plainNetworks = new PlainNetworks(settings);
      reconfiguration.onReload(plainNetworks);
      metrics =
          new MetricsEndpoint(
              settings.get(Parameters.CN_INTERNAL_ADDRESS),
              settings.get(Parameters.CN_METRICS_PORT),
              MetricsAccess.of(settings, plainNetworks::allows));
      certificates.countDownIn(metrics.registry());
      var lastStop = new LastStop(settings.belowHome(""));
      lastStop.delete();
      ConfigNode node = new ConfigNode(options(settings, certificates.tls()), metrics.registry());
      node.whenRefused(fault);
      node.alsoLookAt(knownToDataNodes(settings));
      node.configuredBy(NodeConfiguration.of(reconfiguration));
      node.start();
      metrics.certifyBy(() -> node.image().users().joins().authority().map(JoinConverter::info));
      metrics.readiness().started(node.group()::unreadiness);
      started = true;
      return new Running(node, metrics, lastStop);
    } catch (IOException | SettingsException e) {
      throw new NodeStartException(FileTrouble.textOf(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("told to stop while starting", e);
    } finally {
      if (!started && metrics != null) {
        metrics.close();
      }
    }
  }

  /** A configured list that lacks this node may be about another cluster. */
  private static List<HostPort> knownToDataNodes(Settings settings) {
    var self =
        new HostPort(
            settings.get(Parameters.CN_INTERNAL_ADDRESS),
            settings.get(Parameters.CN_INTERNAL_PORT));
    List<HostPort> nodes =
        new ArrayList<>(new SeenConfigNodes(settings.folder(Parameters.DN_SYSTEM_DIR)).nodes());
    if (settings.get(Parameters.DN_TARGETS).contains(self)) {
      nodes.addAll(settings.get(Parameters.DN_TARGETS));
    }
    return nodes;
  }

  private static ConfigNodeOptions options(Settings settings, NodeTls tls) {
    return new ConfigNodeOptions(
        settings.folder(Parameters.CN_SYSTEM_DIR),
        settings.get(Parameters.CLUSTER_NAME),
        settings.get(Parameters.CN_INTERNAL_ADDRESS),
        settings.get(Parameters.CN_INTERNAL_PORT),
        settings.get(Parameters.CN_CONSENSUS_PORT),
        settings.get(Parameters.CN_TARGETS),
        settings.get(Parameters.SERIES_SLOT_NUM),
        settings.precision(),
        settings.get(Parameters.DATA_REPLICATION_FACTOR),
        settings.get(Parameters.DISK_FREE_MIN),
        Tuning.DEFAULT.withHeartbeats(
            settings.get(Parameters.HEARTBEAT_INTERVAL_MS),
            settings.get(Parameters.UNKNOWN_AFTER_MS)),
        tls);
  }

  private record Running(ConfigNode node, MetricsEndpoint metrics, LastStop lastStop)
      implements AutoCloseable {
    @Override
    public void close() throws IOException {
      boolean summarizes = !node.image().continuousQueries().isEmpty();
      metrics.readiness().stopping();
      node.group().handOver();
      node.close();
      metrics.close();
      if (summarizes) {
        lastStop.write(node.clusterId(), WallClock.SYSTEM.nowMs());
      }
    }
  }
}
