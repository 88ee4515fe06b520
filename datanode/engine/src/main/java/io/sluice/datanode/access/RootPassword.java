package io.sluice.datanode.access;

import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.net.NodeSecret;
import io.sluice.common.net.SecretStage;
import io.sluice.common.rpc.UserInfo;
import io.sluice.datanode.catalog.CatalogCache;
import java.util.Optional;

/**
 * What a node knows about the password of root. Until somebody sets one, it is derived from the
 * cluster secret, so all nodes have the same one without storing it (ADR 121). Thread-safe.
 */
public final class RootPassword {
  /** The default of IoTDB's clients, and of Sluice before 0.7.0. */
  private static final String WELL_KNOWN = "root";

  private final CatalogCache catalog;
  private final NodeSecret secret;

  /** Checking a password is slow, so the answer for this entry of the catalog is kept. */
  private UserInfo checked;

  private boolean checkedIsWellKnown;

  /** Creates the view of one DataNode. */
  public RootPassword(CatalogCache catalog, NodeSecret secret) {
    this.catalog = catalog;
    this.secret = secret;
  }

  /** Returns whether somebody has set the password. */
  public boolean isChosen() {
    return catalog.user("root").isPresent();
  }

  /** Returns whether a value of {@code SLUICE_ROOT_PASSWORD} applies. An empty one never does. */
  public boolean isReplacedBy(String password) {
    return !password.isEmpty() && (!isChosen() || (!password.equals(WELL_KNOWN) && isWellKnown()));
  }

  /** Returns the generated password, while it is valid. */
  public Optional<String> generated() {
    return derived().filter(any -> !isChosen());
  }

  /** Returns the password for the time until somebody sets one. */
  String initial() {
    return derived().orElse(WELL_KNOWN);
  }

  /** A cluster keeps its former password until its upgrade is complete. */
  private Optional<String> derived() {
    return secret
        .value()
        .filter(any -> secret.stage().hasReached(SecretStage.SHARED))
        .map(ClusterSecret::rootPassword);
  }

  /** Returns whether root can log in with {@link #WELL_KNOWN}. */
  public synchronized boolean isWellKnown() {
    Optional<UserInfo> root = catalog.user("root");
    if (root.isEmpty()) {
      return derived().isEmpty();
    }
    if (!root.get().equals(checked)) {
      checkedIsWellKnown = Users.hasPassword(catalog.catalog(), "root", WELL_KNOWN);
      checked = root.get();
    }
    return checkedIsWellKnown;
  }
}
