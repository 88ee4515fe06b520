package io.sluice.datanode.access;

import io.sluice.common.config.Settings;
import io.sluice.common.config.UserRequirement;
import io.sluice.common.credential.Verifier;
import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.value.Quality;
import io.sluice.datanode.authority.EdgeHosts;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.rights.Operation;
import io.sluice.datanode.rights.Rights;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.SenderUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Authenticates senders of other clusters as users of this cluster. Thread-safe. */
public final class SendingUsers implements SenderUsers {
  private final Users users;
  private final CatalogCache catalog;
  private final CatalogRights rights;
  private final RootPassword rootPassword;
  private final Supplier<Settings> settings;

  /**
   * @param settings those in use; a change also applies to connected senders
   */
  public SendingUsers(
      Users users, CatalogCache catalog, RootPassword rootPassword, Supplier<Settings> settings) {
    this.users = users;
    this.catalog = catalog;
    this.rights = new CatalogRights(catalog::catalog);
    this.rootPassword = rootPassword;
    this.settings = settings;
  }

  @Override
  public Optional<UserRequirement> requirement() {
    // Only the check of a ConfigNode's upgrade can tell whether this would lock out a sender.
    boolean upgraded = catalog.features().current().supports(Feature.UNLISTED_ADDRESSES);
    return UserRequirement.of(settings.get(), upgraded && EdgeHosts.exist(catalog.catalog()));
  }

  @Override
  public boolean hasDefaultRootPassword() {
    return rootPassword.isWellKnown();
  }

  @Override
  public Optional<Verifier> verifier(String user) {
    return users.verifier(user);
  }

  @Override
  public boolean isRevoked(UUID cluster, String subject) {
    return catalog.index().isRevoked(cluster, subject);
  }

  @Override
  public boolean holds(String user, Verifier verifier) {
    return users.holds(user, verifier);
  }

  @Override
  public Optional<String> lacks(String user, String database, Act act) {
    Rights granted = rights.ofSender(user);
    if (user.isEmpty() && granted.everywhere(Operation.WRITE_POINTS)) {
      return Optional.empty();
    }
    try {
      PathPattern all = PathPattern.parse(database + ".**");
      return operationsOf(act, database).stream()
          .filter(operation -> !granted.reach(operation, all))
          .findFirst()
          .map(operation -> missing(granted, operation, all));
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  @Override
  public Optional<String> lacks(String user, DeviceSeries series, Act act) {
    Rights granted = rights.ofSender(user);
    if (user.isEmpty() && granted.everywhere(Operation.WRITE_POINTS)) {
      return Optional.empty();
    }
    List<String> device;
    try {
      device = PathPattern.split(series.device());
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
    return operationsOf(act, series.device()).stream()
        .filter(operation -> !granted.cover(operation, path(device, "*")))
        .flatMap(
            operation ->
                series.measurements().stream()
                    .filter(measurement -> !covers(granted, operation, device, measurement))
                    .map(measurement -> path(device, measurement))
                    .limit(1)
                    .map(path -> missing(granted, operation, path)))
        .findFirst();
  }

  /** The privilege for a series includes its qualities, which affect no other series. */
  private static boolean covers(
      Rights granted, Operation operation, List<String> device, String measurement) {
    String subject = Quality.subjectOf(measurement);
    return granted.cover(operation, path(device, measurement))
        || (!subject.isEmpty() && granted.cover(operation, path(device, subject)));
  }

  /** Keeps the measurement as one node, so that dots in it cannot name another device. */
  private static PathPattern path(List<String> device, String measurement) {
    List<String> nodes = new ArrayList<>(device);
    nodes.add(measurement);
    return PathPattern.of(nodes);
  }

  /** A pipe may create a series with any write, and drop one with any deletion. */
  private List<Operation> operationsOf(Act act, String path) {
    return switch (act) {
      case WRITE ->
          catalog.index().databaseOf(path).isPresent()
              ? List.of(Operation.WRITE_POINTS, Operation.AUTO_CREATE_SERIES)
              : List.of(
                  Operation.WRITE_POINTS,
                  Operation.AUTO_CREATE_SERIES,
                  Operation.AUTO_CREATE_DATABASE);
      case DELETE -> List.of(Operation.DELETE_POINTS, Operation.DROP_SERIES);
      case COMPARE -> List.of(Operation.READ_POINTS);
    };
  }

  private static String missing(Rights granted, Operation operation, PathPattern path) {
    return "it lacks privilege %s. Grant the privilege at the receiver. If the sender may write only below its name, give the pipe that prefix instead."
        .formatted(granted.remedy(operation, path));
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
