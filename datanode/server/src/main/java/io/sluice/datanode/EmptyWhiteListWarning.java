package io.sluice.datanode;

import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.Settings;
import io.sluice.common.node.Reconfiguration;
import io.sluice.sync.receiver.CertificateList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns that an empty {@code sync_certificate_white_list} admits every sender. The log has the
 * warning whenever TLS is enabled. LOAD CONFIGURATION shows it only if the operator seems to want
 * the opposite: the last name was removed from the list, or the deny list has names. Thread-safe.
 */
final class EmptyWhiteListWarning implements Reconfiguration.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(EmptyWhiteListWarning.class);

  private static final String WARNING =
      "sync_certificate_white_list is empty, so every edge is admitted, even one without a"
          + " certificate. To revoke an edge, keep names or * on this list and add the edge to"
          + " sync_certificate_deny_list";

  /** Whether the white list has had a name since this process started. */
  private boolean hadNames;

  private boolean shown;

  EmptyWhiteListWarning(Settings atStart) {
    check(atStart);
  }

  @Override
  public void reload(Settings fresh, boolean dryRun) {
    if (!dryRun) {
      check(fresh);
    }
  }

  private synchronized void check(Settings settings) {
    boolean empty = isEmpty(settings.get(ClientTlsParameters.SYNC_SUBJECTS));
    hadNames |= !empty;
    shown = empty && (hadNames || !isEmpty(settings.get(ClientTlsParameters.SYNC_DENIED_SUBJECTS)));
    if (shown || (empty && settings.get(ClientTlsParameters.CLIENT_TLS))) {
      LOG.warn(WARNING);
    }
  }

  private static boolean isEmpty(String list) {
    return CertificateList.parse(list).isEmpty();
  }

  @Override
  public synchronized List<String> warnings() {
    return shown ? List.of(WARNING) : List.of();
  }
}
