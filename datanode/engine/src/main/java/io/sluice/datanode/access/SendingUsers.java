package io.sluice.datanode.access;

import io.sluice.common.credential.Verifier;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.sync.receiver.port.SenderUsers;
import java.util.Optional;

/** Authenticates senders of other clusters as users of this cluster. Thread-safe. */
public final class SendingUsers implements SenderUsers {
  private final Users users;
  private final CatalogCache catalog;
  private final CatalogRights rights;
  private volatile boolean required;

  /**
   * @param required whether senders without a user are refused
   */
  public SendingUsers(Users users, CatalogCache catalog, boolean required) {
    this.users = users;
    this.catalog = catalog;
    this.rights = new CatalogRights(catalog::catalog);
    this.required = required;
  }

  /** Takes effect at once, also for connected senders. */
  public void require(boolean whether) {
    required = whether;
  }

  @Override
  public boolean required() {
    return required;
  }

  @Override
  public Optional<Verifier> verifier(String user) {
    return users.verifier(user);
  }

  @Override
  public boolean holds(String user, Verifier verifier) {
    return users.holds(user, verifier);
  }

  @Override
  public Optional<String> lacks(String user, String database, Act act) {
    Privilege privilege =
        switch (act) {
          case WRITE -> Privilege.INSERT_TIMESERIES;
          case DELETE -> Privilege.DELETE_TIMESERIES;
          case COMPARE -> Privilege.READ_TIMESERIES;
        };
    // If a larger database here contains the sender's, the sender could write to all of it.
    String held =
        catalog.index().databaseOf(database).map(one -> one.info().getName()).orElse(database);
    try {
      return rights.of(user).cover(privilege, PathPattern.parse(held + ".**"))
          ? Optional.empty()
          : Optional.of("it lacks privilege %s on %s.**".formatted(privilege, held));
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  @Override
  public long waitMs(String user, String address) {
    return users.waitMs(user, address);
  }

  @Override
  public void proved(String user, String address, boolean right) {
    users.proved(user, address, right);
  }
}
