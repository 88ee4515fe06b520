package io.sluice.common.rights;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The privileges that a user or a role has by itself, by the path pattern they hold for. Immutable.
 *
 * @param byPath no empty sets
 * @param grantable the part of {@code byPath} that was granted WITH GRANT OPTION
 */
public record Grants(
    SortedMap<String, Set<Privilege>> byPath, SortedMap<String, Set<Privilege>> grantable) {
  /** Follows the name of a privilege that its holder may grant to others. */
  public static final String GRANT_OPTION = " WITH GRANT OPTION";

  /** Where a privilege is had that is not one of paths. */
  public static final String EVERYWHERE = "root.**";

  public static final Grants NONE = new Grants(new TreeMap<>(), new TreeMap<>());

  /**
   * What a user may do who is older than privileges, or was made while {@code
   * new_users_have_all_privileges} was true: all but manage users and roles.
   */
  public static final Grants OF_EARLIER_USERS =
      NONE.with(EVERYWHERE, Privilege.ALL)
          .without(
              EVERYWHERE,
              EnumSet.of(
                  Privilege.CREATE_USER,
                  Privilege.DELETE_USER,
                  Privilege.MODIFY_PASSWORD,
                  Privilege.GRANT_USER_PRIVILEGE,
                  Privilege.REVOKE_USER_PRIVILEGE,
                  Privilege.GRANT_USER_ROLE,
                  Privilege.REVOKE_USER_ROLE,
                  Privilege.CREATE_ROLE,
                  Privilege.DELETE_ROLE,
                  Privilege.GRANT_ROLE_PRIVILEGE,
                  Privilege.REVOKE_ROLE_PRIVILEGE));

  public Grants {
    byPath = frozen(byPath);
    grantable = frozen(grantable);
  }

  private static SortedMap<String, Set<Privilege>> frozen(Map<String, Set<Privilege>> byPath) {
    TreeMap<String, Set<Privilege>> copy = new TreeMap<>();
    byPath.forEach(
        (path, privileges) -> {
          if (!privileges.isEmpty()) {
            copy.put(path, Collections.unmodifiableSet(EnumSet.copyOf(privileges)));
          }
        });
    return Collections.unmodifiableSortedMap(copy);
  }

  /** What is granted for exactly this pattern. */
  public Set<Privilege> on(String path) {
    return byPath.getOrDefault(path, Set.of());
  }

  /** Returns the privileges on exactly this pattern that the holder may grant to others. */
  public Set<Privilege> grantableOn(String path) {
    return grantable.getOrDefault(path, Set.of());
  }

  public Grants with(String path, Set<Privilege> more) {
    return new Grants(changed(byPath, path, more, true), grantable);
  }

  /** Adds privileges together with their grant option. */
  public Grants withGrantable(String path, Set<Privilege> more) {
    return new Grants(changed(byPath, path, more, true), changed(grantable, path, more, true));
  }

  public Grants without(String path, Set<Privilege> fewer) {
    return new Grants(changed(byPath, path, fewer, false), changed(grantable, path, fewer, false));
  }

  /** Returns the privileges on a pattern as they are stored and sent, with their grant options. */
  public List<String> names(String path) {
    return on(path).stream()
        .map(one -> one.name() + (grantableOn(path).contains(one) ? GRANT_OPTION : ""))
        .toList();
  }

  /**
   * Adds the privileges that {@link #names} has returned.
   *
   * @param unknown receives each name that this version does not know
   */
  public Grants withNames(String path, Collection<String> names, Consumer<String> unknown) {
    Set<Privilege> plain = EnumSet.noneOf(Privilege.class);
    Set<Privilege> withOption = EnumSet.noneOf(Privilege.class);
    for (String name : names) {
      Set<Privilege> target = name.endsWith(GRANT_OPTION) ? withOption : plain;
      Privilege.named(name.replace(GRANT_OPTION, ""))
          .ifPresentOrElse(target::add, () -> unknown.accept(name));
    }
    Grants grants = with(path, plain);
    return withOption.isEmpty() ? grants : grants.withGrantable(path, withOption);
  }

  private static SortedMap<String, Set<Privilege>> changed(
      SortedMap<String, Set<Privilege>> byPath,
      String path,
      Set<Privilege> privileges,
      boolean added) {
    Set<Privilege> now = EnumSet.noneOf(Privilege.class);
    now.addAll(byPath.getOrDefault(path, Set.of()));
    if (added) {
      now.addAll(privileges);
    } else {
      now.removeAll(privileges);
    }
    SortedMap<String, Set<Privilege>> changed = new TreeMap<>(byPath);
    changed.put(path, now);
    return changed;
  }
}
