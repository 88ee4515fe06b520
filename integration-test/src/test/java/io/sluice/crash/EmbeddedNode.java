package io.sluice.crash;

import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.node.ClusterCertificates;
import io.sluice.common.node.NodeRole;
import io.sluice.common.node.NodeStartException;
import io.sluice.common.node.Reconfiguration;
import io.sluice.confignode.ConfigNodeRole;
import io.sluice.datanode.DataNodeRole;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** A ConfigNode and a DataNode in this process, started like a standalone node. */
final class EmbeddedNode implements AutoCloseable {
  /** The settings for the node's ports, in the order of {@code ports}. */
  private static final List<String> PORTS =
      List.of(
          "dn_rpc_port",
          "dn_internal_port",
          "dn_data_region_consensus_port",
          "cn_internal_port",
          "cn_consensus_port",
          "mqtt_port");

  static final int PORT_COUNT = PORTS.size();

  private final Deque<AutoCloseable> roles = new ArrayDeque<>();
  private final AtomicReference<String> fault = new AtomicReference<>();
  private final List<Integer> ports;

  private EmbeddedNode(List<Integer> ports) {
    this.ports = ports;
  }

  /**
   * Starts the node; returns once it serves.
   *
   * @param home parent of the data folder
   * @param ports {@link #PORT_COUNT} free ports
   */
  static EmbeddedNode start(Path home, List<Integer> ports) throws Exception {
    return start(home, ports, Map.of());
  }

  /** Starts the node with further environment variables. */
  static EmbeddedNode start(Path home, List<Integer> ports, Map<String, String> environment)
      throws Exception {
    Settings settings = settings(home, ports, environment);
    Reconfiguration reconfiguration = new Reconfiguration(() -> settings, settings);
    EmbeddedNode node = new EmbeddedNode(ports);
    try {
      var certificates =
          ClusterCertificates.open(reconfiguration, NodeRole.ofProcess("standalone"), Map.of());
      certificates.tls().secret().store();
      for (NodeRole role : List.of(new ConfigNodeRole(), new DataNodeRole())) {
        node.roles.push(role.start(settings, certificates, reconfiguration, node.fault::set));
      }
      return node;
    } catch (NodeStartException e) {
      node.close();
      throw e;
    }
  }

  private static Settings settings(Path home, List<Integer> ports, Map<String, String> environment)
      throws IOException, SettingsException {
    Map<String, String> values = new HashMap<>(environment);
    for (int i = 0; i < PORTS.size(); i++) {
      values.put("SLUICE_" + PORTS.get(i), Integer.toString(ports.get(i)));
    }
    String configNode = "127.0.0.1:" + ports.get(PORTS.indexOf("cn_internal_port"));
    values.put("SLUICE_cn_target_config_node_list", configNode);
    values.put("SLUICE_dn_target_config_node_list", configNode);
    values.put("SLUICE_cn_metric_prometheus_reporter_port", "0");
    values.put("SLUICE_dn_metric_prometheus_reporter_port", "0");
    values.put("SLUICE_pipe_seal_delay_in_ms", "20");
    // The load needs a file for each row, so that both ends compact.
    values.put("SLUICE_pipe_streaming_enabled", "false");
    // A recorded disk is replayed in another directory, where the node would wait as a copy.
    values.put("SLUICE_sync_confirmed_copy", "any");
    return Settings.read(home.resolve("conf"), home, values);
  }

  int clientPort() {
    return ports.get(0);
  }

  InetSocketAddress mqtt() {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), ports.get(PORTS.indexOf("mqtt_port")));
  }

  /** The fatal error that would have ended the node's process; null if there is none. */
  String fault() {
    return fault.get();
  }

  @Override
  public void close() throws Exception {
    while (!roles.isEmpty()) {
      roles.pop().close();
    }
  }
}
