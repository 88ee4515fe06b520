package io.sluice.datanode.access;

import io.sluice.common.rpc.UserInfo;
import io.sluice.datanode.catalog.CatalogCache;
import java.util.Optional;

/**
 * Tells whether root still has the password of a new cluster. Checking a password is slow, so the
 * answer is kept until root's entry in the catalog changes. Thread-safe.
 */
public final class DefaultRootPassword {
  private final CatalogCache catalog;

  /** Empty stands for a cluster in which root's password was never set. */
  private Optional<UserInfo> checked = Optional.empty();

  private boolean inUse = true;

  /** Creates the check for the users in a catalog. */
  public DefaultRootPassword(CatalogCache catalog) {
    this.catalog = catalog;
  }

  /** Returns whether root can log in with the default password. */
  public synchronized boolean inUse() {
    Optional<UserInfo> root = catalog.user("root");
    if (!root.equals(checked)) {
      inUse = Users.hasPassword(catalog.catalog(), "root", "root");
      checked = root;
    }
    return inUse;
  }
}
