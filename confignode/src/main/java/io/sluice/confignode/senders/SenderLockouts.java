package io.sluice.confignode.senders;

import io.sluice.common.config.Settings;
import io.sluice.common.config.UserRequirement;
import io.sluice.common.sync.BoxName;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Sender;
import java.util.List;
import java.util.Optional;

/**
 * Finds the senders that a cloud of 0.6.0 admits by an address that nobody has listed (ADR 122).
 */
public final class SenderLockouts {
  /** The default white list. A sender from elsewhere proves that a DataNode has another one. */
  private static final String UNLISTED_ADDRESS = "127.0.0.1";

  private SenderLockouts() {}

  /**
   * Returns the step to take if an upgrade would lock out such a sender.
   *
   * @param settings including those of SET CONFIGURATION
   */
  public static List<String> of(Settings settings, ClusterImage image) {
    boolean forEdges = image.users().joins().hasAuthorityForEdges();
    List<Sender> affected =
        image.senders().values().stream()
            .filter(sender -> isAdmittedByDefault(sender) && !hasEnded(sender, image))
            .toList();
    if (affected.isEmpty()
        || !UserRequirement.of(settings, forEdges)
            .equals(Optional.of(UserRequirement.UNLISTED_ADDRESS))) {
      return List.of();
    }
    Sender.Profile first = affected.get(0).profile();
    return List.of(
        ("Senders without a user, such as pipe %.32s of %.32s, will be refused. Give their sinks a"
                + " user and password, or run SET CONFIGURATION 'ip_white_list'='127.0.0.1'.")
            .formatted(
                first.pipe(),
                first.clusterName().isEmpty() ? UNLISTED_ADDRESS : first.clusterName()));
  }

  private static boolean isAdmittedByDefault(Sender sender) {
    Sender.Peer peer = sender.peer();
    return peer.address().equals(UNLISTED_ADDRESS)
        && peer.user().isEmpty()
        && !BoxName.isSubject(peer.certificate())
        && sender.state() != Sender.State.REFUSED;
  }

  private static boolean hasEnded(Sender sender, ClusterImage image) {
    return sender.retired()
        || sender.status() == Pipe.Status.DROP
        || image.revocations().containsKey(sender.profile().clusterId());
  }
}
