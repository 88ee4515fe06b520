package io.sluice.datanode;

import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.PortCheck;
import io.sluice.common.node.ClusterCertificates;
import io.sluice.common.node.NodeFault;
import io.sluice.common.node.NodeRole;
import io.sluice.common.node.NodeStartException;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.provision.Provisioning;
import io.sluice.datanode.provision.ProvisioningException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Starts a DataNode with the process's settings. */
public final class DataNodeRole implements NodeRole {
  @Override
  public String name() {
    return "datanode";
  }

  @Override
  public void check(Settings settings) throws NodeStartException {
    try {
      Provisioning.pending(settings, System.getenv());
    } catch (IOException | ProvisioningException e) {
      throw new NodeStartException(FileTrouble.textOf(e), e);
    }
  }

  @Override
  public void dryRun(Settings settings, PortCheck.Rule ports)
      throws IOException, SettingsException {
    new NodeOptions(settings).checkPorts(ports);
    NodeOptions.senderRules(settings, NodeCertificates.open(settings).identity());
    MqttStartup.dryRun(settings);
    ConfiguredCollectors.FILE.dryRun(settings);
  }

  @Override
  public List<String> lockouts(Settings settings) throws IOException {
    return Stream.concat(
            PlainLogins.lockouts(settings).stream(), MqttStartup.lockouts(settings).stream())
        .toList();
  }

  @Override
  public AutoCloseable start(
      Settings settings,
      ClusterCertificates certificates,
      Reconfiguration reconfiguration,
      NodeFault fault)
      throws NodeStartException {
    try {
      return DataNode.start(settings, certificates, reconfiguration, fault);
    } catch (IOException | StatusException | ProvisioningException e) {
      throw new NodeStartException(FileTrouble.textOf(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("told to stop while starting", e);
    }
  }
}
