package io.sluice.datanode;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.node.Reconfiguration;
import io.sluice.datanode.pipe.PipeService;
import io.sluice.sync.receiver.SenderRules;
import java.io.IOException;

/**
 * What LOAD CONFIGURATION changes while a node runs: who may send here and how, when WARN becomes
 * ERROR, and how much pipes may have to send. Comes after {@link NodeCertificates}.
 */
record PipeReload(PipeService pipes, NodeCertificates certificates)
    implements Reconfiguration.Listener {
  @Override
  public void reload(Settings fresh, boolean dryRun)
      throws Reconfiguration.SettingsRefusedException {
    SenderRules rules;
    try {
      rules = NodeOptions.senderRules(fresh, certificates.identity());
    } catch (IOException e) {
      throw new Reconfiguration.SettingsRefusedException(e.getMessage());
    }
    if (!dryRun) {
      pipes.reload(rules, fresh.get(Parameters.SYNC_RETRIES_MAX));
      pipes.confirmCopyNamed(fresh.get(Parameters.SYNC_CONFIRMED_COPY));
      pipes.backlog().limit(NodeOptions.backlog(fresh));
    }
  }
}
