package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.core.metadata.UserRights;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Wishes about roles and privileges, each carried out whole or not at all. Who may have them is the
 * DataNode's to check: it knows the session.
 */
public sealed interface RightsCommand extends Command {
  /** All of them are in every DataNode's catalog. */
  int ROLES_MAX = 1_000;

  /** Of one user or role. */
  int PATHS_MAX = 1_000;

  @Override
  default Optional<Feature> requiredFeature() {
    return Optional.of(Feature.PRIVILEGES);
  }

  record CreateRole(String name) implements RightsCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      UserCommand.requireName(name, "role");
      if (image.users().roles().containsKey(name)) {
        throw new StatusException(
            StatusCode.ROLE_ALREADY_EXISTS, "Role " + name + " already exists");
      }
      requireRoom(image.users().roles().size() + 1, ROLES_MAX, "roles");
      return List.of(new MetadataRecord.RoleSet(name, Grants.NONE));
    }
  }

  record DropRole(String name) implements RightsCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      roleOf(image, name);
      return List.of(new MetadataRecord.RoleGone(name));
    }
  }

  /** GRANT role TO user. */
  record GrantRole(String role, String user) implements RightsCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      UserRights now = rightsOf(image, user, "cannot grant role to administrator");
      roleOf(image, role);
      if (now.roles().contains(role)) {
        throw new StatusException(
            StatusCode.USER_HAS_ROLE, "User %s already has role %s".formatted(user, role));
      }
      return List.of(new MetadataRecord.UserRightsSet(user, now.withRole(role)));
    }
  }

  /** REVOKE role FROM user. */
  record RevokeRole(String role, String user) implements RightsCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      UserRights now = rightsOf(image, user, "cannot revoke role from administrator");
      roleOf(image, role);
      if (!now.roles().contains(role)) {
        throw new StatusException(
            StatusCode.USER_HAS_NOT_ROLE, "User %s does not have role %s".formatted(user, role));
      }
      return List.of(new MetadataRecord.UserRightsSet(user, now.withoutRole(role)));
    }
  }

  /** Who has privileges: a user or a role. */
  record Holder(String name, boolean ofRole) {
    private Grants grants(ClusterImage image, String whyNotRoot) throws StatusException {
      return ofRole ? roleOf(image, name) : rightsOf(image, name, whyNotRoot).own();
    }

    private List<MetadataRecord> set(ClusterImage image, Grants grants) {
      return List.of(
          ofRole
              ? new MetadataRecord.RoleSet(name, grants)
              : new MetadataRecord.UserRightsSet(name, image.users().rightsOf(name).with(grants)));
    }

    @Override
    public String toString() {
      return (ofRole ? "Role " : "User ") + name;
    }
  }

  /**
   * GRANT ... PRIVILEGES ... ON ...
   *
   * @param privileges all there are for ALL, which may be granted beside some of them
   */
  record GrantPrivileges(Holder holder, Set<Privilege> privileges, List<String> paths)
      implements RightsCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Grants grants = holder.grants(image, "administrator already has all privileges");
      for (String path : paths) {
        requirePattern(path);
        Set<Privilege> had = grants.on(path);
        boolean all = privileges.equals(Privilege.ALL);
        if (all && had.containsAll(privileges)) {
          throw new StatusException(
              StatusCode.HAS_PRIVILEGE,
              "%s already has ALL on %s".formatted(holder, StoredPatterns.unmark(path)));
        }
        for (Privilege privilege : privileges) {
          if (!all && had.contains(privilege)) {
            throw new StatusException(
                StatusCode.HAS_PRIVILEGE,
                "%s already has %s on %s"
                    .formatted(holder, privilege, StoredPatterns.unmark(path)));
          }
        }
        grants = grants.with(path, privileges);
      }
      requireRoom(grants.byPath().size(), PATHS_MAX, "path patterns of one user or role");
      return holder.set(image, grants);
    }
  }

  /**
   * REVOKE ... PRIVILEGES ... ON ...
   *
   * @param privileges all there are for ALL, which takes those away that are there
   */
  record RevokePrivileges(Holder holder, Set<Privilege> privileges, List<String> paths)
      implements RightsCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Grants grants = holder.grants(image, "administrator must have all privileges");
      for (String path : paths) {
        // A grant of an earlier version is stored as the user has written it.
        String written = StoredPatterns.unmark(path);
        Set<Privilege> had = new HashSet<>(grants.on(path));
        had.addAll(grants.on(written));
        boolean all = privileges.equals(Privilege.ALL);
        if (all && had.isEmpty()) {
          throw new StatusException(
              StatusCode.HAS_NOT_PRIVILEGE,
              "%s does not have any privilege on %s".formatted(holder, written));
        }
        for (Privilege privilege : privileges) {
          if (!all && !had.contains(privilege)) {
            throw new StatusException(
                StatusCode.HAS_NOT_PRIVILEGE,
                "%s does not have %s on %s".formatted(holder, privilege, written));
          }
        }
        Set<Privilege> revoked = all ? had : privileges;
        grants = grants.without(path, revoked).without(written, revoked);
      }
      return holder.set(image, grants);
    }
  }

  /** GRANT ... ON ... TO, which also accepts privileges that the holder has already. */
  record GrantOn(Holder holder, Set<Privilege> privileges, List<String> paths, boolean grantOption)
      implements RightsCommand {
    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(Feature.MODERN_PRIVILEGES);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Grants grants = holder.grants(image, "administrator already has all privileges");
      for (String path : paths) {
        requirePattern(path);
        grants =
            grantOption ? grants.withGrantable(path, privileges) : grants.with(path, privileges);
        requireRoom(grants.byPath().size(), PATHS_MAX, "path patterns of one user or role");
      }
      return holder.set(image, grants);
    }
  }

  /** REVOKE ... ON ... FROM, which removes the privileges from all patterns within the paths. */
  record RevokeOn(Holder holder, Set<Privilege> privileges, List<String> paths)
      implements RightsCommand {
    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(Feature.MODERN_PRIVILEGES);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Grants grants = holder.grants(image, "administrator must have all privileges");
      for (String path : paths) {
        requirePattern(path);
        PathPattern revoked = StoredPatterns.read(path);
        for (String granted : List.copyOf(grants.byPath().keySet())) {
          if (revoked.includes(StoredPatterns.read(granted))) {
            grants = grants.without(granted, privileges);
          }
        }
      }
      return holder.set(image, grants);
    }
  }

  private static Grants roleOf(ClusterImage image, String name) throws StatusException {
    Grants grants = image.users().roles().get(name);
    if (grants == null) {
      throw new StatusException(StatusCode.ROLE_NOT_EXIST, "Role " + name + " does not exist");
    }
    return grants;
  }

  private static UserRights rightsOf(ClusterImage image, String user, String whyNotRoot)
      throws StatusException {
    if (user.equals(User.ROOT)) {
      throw new StatusException(StatusCode.NO_PERMISSION, "Invalid operation, " + whyNotRoot);
    }
    UserCommand.requireKnown(image, user);
    return image.users().rightsOf(user);
  }

  private static void requirePattern(String path) throws StatusException {
    try {
      PathPattern.parse(path);
    } catch (IllegalArgumentException e) {
      throw new StatusException(StatusCode.ILLEGAL_PATH, e.getMessage(), e);
    }
  }

  private static void requireRoom(int count, int max, String what) throws StatusException {
    if (count > max) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, "Cannot exceed the limit of %d %s".formatted(max, what));
    }
  }
}
