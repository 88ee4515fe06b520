package io.sluice.datanode;

import io.sluice.common.config.Settings;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.rpc.SendersResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if the operator's certificate can lock out boxes that are too old to ask for the built-in
 * one.
 */
record OldBoxesCheck(NodeCertificates certificates, ConfigNodeClient configNode)
    implements Reconfiguration.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(OldBoxesCheck.class);
  private static final int NAMES_MAX = 5;

  /** Reports to the launcher and to the log. */
  void atStart() {
    for (String warning : warnings()) {
      LOG.warn(warning);
      System.err.println("sluice: " + warning);
    }
  }

  @Override
  public void reload(Settings fresh, boolean dryRun) {}

  @Override
  public List<String> warnings() {
    List<String> names = certificates.port().forBoxes() == null ? List.of() : oldBoxes();
    return names.isEmpty()
        ? List.of()
        : List.of(
            "The client port presents the certificate in key_store_path. These edges of version 0.4.0 cannot connect if they joined before it was installed: %s%s. Only if SHOW SENDERS lists them as SILENT from now on, remove key_store_path until they are upgraded."
                .formatted(
                    String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size()))),
                    names.size() > NAMES_MAX ? " and others" : ""));
  }

  private List<String> oldBoxes() {
    try {
      SendersResp answer = configNode.read(node -> node.getSenders());
      RemoteFailure.check(answer.getStatus());
      return answer.getSenders().stream()
          .filter(row -> !row.isRetired() && row.getState() != SenderState.REVOKED)
          .map(SenderInfo::getPeer)
          .filter(peer -> peer.getVersion().startsWith("0.4."))
          .flatMap(peer -> BoxName.ofSubject(peer.getCertificate()).stream())
          .distinct()
          .toList();
    } catch (StatusException e) {
      LOG.warn("Cannot check the versions of the edges: {}", e.getMessage());
      return List.of();
    }
  }
}
