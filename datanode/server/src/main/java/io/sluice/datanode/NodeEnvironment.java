package io.sluice.datanode;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.metrics.MetricsAccess;
import io.sluice.common.metrics.MetricsEndpoint;
import io.sluice.common.net.NodeTls;
import io.sluice.common.net.PortCheck;
import io.sluice.common.node.ClusterCertificates;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first stage of a DataNode's start: configuration, certificates, metrics and periodic checks.
 * Invalid settings are rejected here, before the node registers with the cluster.
 */
final class NodeEnvironment {
  private static final Logger LOG = LoggerFactory.getLogger(NodeEnvironment.class);

  final MonotonicClock clock = MonotonicClock.SYSTEM;
  final Reconfiguration reconfiguration;

  // Replaced once by the starting thread, in useRunningSettings.
  Settings settings;
  NodeOptions options;

  /** Secures connections to the other nodes of the cluster. */
  final NodeTls tls;

  /** Secures connections of clients and pipes. */
  final NodeCertificates certificates;

  final ClusterCertificates clusterCertificates;
  final MetricsEndpoint metrics;

  /** Runs short periodic checks. */
  final Lane checks;

  NodeEnvironment(
      Settings settings,
      ClusterCertificates clusterCertificates,
      Reconfiguration reconfiguration,
      Resources resources)
      throws IOException {
    this.settings = settings;
    this.reconfiguration = reconfiguration;
    this.clusterCertificates = clusterCertificates;
    tls = clusterCertificates.tls();
    options = new NodeOptions(settings);
    options.checkPorts(PortCheck::requireFree);
    warnIfReduced(options.connections());
    try {
      certificates = NodeCertificates.open(settings);
    } catch (SettingsException e) {
      throw new IOException(e.getMessage(), e);
    }
    reconfiguration.onReload(certificates);
    NodeOptions.senderRules(settings, certificates.identity());
    metrics =
        resources.add(
            new MetricsEndpoint(
                settings.get(Parameters.DN_INTERNAL_ADDRESS),
                settings.get(Parameters.DN_METRICS_PORT),
                MetricsAccess.of(settings, certificates.plainNetworks()::allows)));
    clusterCertificates.countDownIn(metrics.registry());
    checks = resources.addLane("node-checks");
  }

  /** Lets the later stages see the values that a new node has inherited when it registered. */
  void useRunningSettings() {
    settings = reconfiguration.running();
    options = new NodeOptions(settings);
  }

  private static void warnIfReduced(ConnectionLimits connections) {
    if (connections.reducedFor() > 0) {
      LOG.warn(
          "this process may have {} files open: at most {} clients and {} senders are taken, fewer"
              + " than configured; see Open files in docs/operate/nodes.md",
          connections.reducedFor(),
          connections.clients(),
          connections.senders());
    }
  }
}
