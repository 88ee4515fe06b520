package io.sluice.datanode.join;

import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.status.StatusException;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates an authority without hosts, so that the DataNodes of a cluster that is no cloud get
 * certificates for their clients (ADR 122). Used by one thread at a time.
 */
public final class ClientAuthority {
  private static final Logger LOG = LoggerFactory.getLogger(ClientAuthority.class);

  private final OwnCluster cluster;
  private final BooleanSupplier needed;
  private boolean failed;

  /** Creates the task; {@code needed} tells whether this node needs a built-in certificate. */
  public ClientAuthority(OwnCluster cluster, BooleanSupplier needed) {
    this.cluster = cluster;
    this.needed = needed;
  }

  /** Creates the authority if it is needed and missing. Logs the first failure. */
  public void maintain() {
    Catalog catalog = cluster.catalog().catalog();
    if (!needed.getAsBoolean()
        || (catalog.isSetJoins() && catalog.getJoins().isSetAuthority())
        || !cluster.catalog().features().current().supports(Feature.JOINS)) {
      return;
    }
    try {
      cluster.statements().joins().createAuthority(List.of());
    } catch (IOException | StatusException e) {
      if (!failed) {
        LOG.warn("Clients cannot use TLS until the authority can be created: {}", e.getMessage());
      }
      failed = true;
    }
  }
}
