package io.sluice.datanode.rights;

import io.sluice.common.rights.Grants;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.PathGrant;
import io.sluice.common.rpc.RoleInfo;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Finds users' rights in this node's catalog. Thread-safe; fast. */
public final class CatalogRights {
  private static final String ROOT = "root";

  private final Supplier<Catalog> current;

  /** The rights of all users, computed once for each version of the catalog. */
  private volatile Known known = new Known(null, Map.of());

  private record Known(Catalog catalog, Map<Account, Rights> rights) {}

  public CatalogRights(Supplier<Catalog> current) {
    this.current = current;
  }

  /** The rights of a user; none if it does not exist. */
  public Rights of(String user) {
    return find(Account.named(user)).orElse(Rights.NONE);
  }

  /**
   * Returns the rights of an account, never those of another user of the same name.
   *
   * @throws StatusException 802 if the account has an id and was dropped
   */
  public Rights of(Account account) throws StatusException {
    return account.id().isEmpty()
        ? of(account.name())
        : find(account).orElseThrow(account::dropped);
  }

  /** Returns the rights of a sender's user, which is empty for a sender without one. */
  public Rights ofSender(String user) {
    return user.isEmpty() ? find(Account.ANONYMOUS_SENDER).orElseThrow() : of(user);
  }

  /** Returns whether the account has not been dropped. */
  public boolean exists(Account account) {
    return find(account).isPresent();
  }

  private Optional<Rights> find(Account account) {
    boolean anonymous = account.equals(Account.ANONYMOUS_SENDER);
    if (account.name().equals(ROOT) && !anonymous) {
      return Optional.of(Rights.OF_ROOT);
    }
    Catalog catalog = current.get();
    Known now = known;
    if (now.catalog() != catalog) {
      now = new Known(catalog, new ConcurrentHashMap<>());
      known = now;
    }
    if (anonymous) {
      return Optional.of(
          now.rights().computeIfAbsent(account, absent -> Rights.allBut(BoxPaths.of(catalog))));
    }
    Rights rights = now.rights().get(account);
    if (rights != null) {
      return Optional.of(rights);
    }
    Optional<UserInfo> info = user(catalog, account.name()).filter(account::is);
    if (info.isEmpty()) {
      return Optional.empty();
    }
    List<Grants> grants = new ArrayList<>();
    grants.add(own(info.get()));
    for (RoleInfo role : roles(catalog)) {
      if (info.get().isSetRoles() && info.get().getRoles().contains(role.getName())) {
        grants.add(grants(role.getGrants()));
      }
    }
    Rights made = Rights.of(grants, info.get().isSetRoles() ? info.get().getRoles() : Set.of());
    now.rights().put(account, made);
    return Optional.of(made);
  }

  public static Optional<UserInfo> user(Catalog catalog, String name) {
    return catalog.isSetUsers()
        ? catalog.getUsers().stream().filter(one -> one.getName().equals(name)).findFirst()
        : Optional.empty();
  }

  public static List<RoleInfo> roles(Catalog catalog) {
    return catalog.isSetRoles() ? catalog.getRoles() : List.of();
  }

  /** The user's own privileges, without those of its roles. */
  public static Grants own(UserInfo user) {
    return user.isSetGrants() ? grants(user.getGrants()) : Grants.OF_EARLIER_USERS;
  }

  /**
   * Converts grants. Privileges of a newer release are left out, since no statement of this one
   * needs them.
   */
  public static Grants grants(List<PathGrant> granted) {
    Grants grants = Grants.NONE;
    for (PathGrant one : granted) {
      grants = grants.withNames(one.getPath(), one.getPrivileges(), unknown -> {});
    }
    return grants;
  }
}
