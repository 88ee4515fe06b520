package io.sluice.datanode.access;

import io.sluice.common.credential.Verifier;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.rights.Rights;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.SenderUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Authenticates senders of other clusters as users of this cluster. Thread-safe. */
public final class SendingUsers implements SenderUsers {
  private final Users users;
  private final CatalogRights rights;
  private volatile boolean required;

  /**
   * @param required whether senders without a user are refused
   */
  public SendingUsers(Users users, CatalogCache catalog, boolean required) {
    this.users = users;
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
    Privilege privilege = privilegeFor(act);
    try {
      PathPattern all = PathPattern.parse(database + ".**");
      return rights.of(user).reach(privilege, all)
          ? Optional.empty()
          : Optional.of(missing(privilege, all));
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  @Override
  public Optional<String> lacks(String user, DeviceSeries series, Act act) {
    Privilege privilege = privilegeFor(act);
    Rights granted = rights.of(user);
    List<String> device;
    try {
      device = PathPattern.split(series.device());
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
    if (granted.cover(privilege, path(device, "*"))) {
      return Optional.empty();
    }
    return series.measurements().stream()
        .map(measurement -> path(device, measurement))
        .filter(path -> !granted.cover(privilege, path))
        .findFirst()
        .map(path -> missing(privilege, path));
  }

  /** Keeps the measurement as one node, so that dots in it cannot name another device. */
  private static PathPattern path(List<String> device, String measurement) {
    List<String> nodes = new ArrayList<>(device);
    nodes.add(measurement);
    return PathPattern.of(nodes);
  }

  private static Privilege privilegeFor(Act act) {
    return switch (act) {
      case WRITE -> Privilege.INSERT_TIMESERIES;
      case DELETE -> Privilege.DELETE_TIMESERIES;
      case COMPARE -> Privilege.READ_TIMESERIES;
    };
  }

  private static String missing(Privilege privilege, PathPattern path) {
    return "it lacks privilege %s on %s. Grant the privilege at the receiver."
        .formatted(privilege, path);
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
