package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.rights.Grants;

/**
 * Who may log in, and what each may do. Immutable.
 *
 * @param users by name; root is among them once its password was set
 * @param rights by user; absent for those that are older than rights are
 * @param roles what each may do, by name
 */
public record UsersImage(
    PersistentMap<String, User> users,
    PersistentMap<String, UserRights> rights,
    PersistentMap<String, Grants> roles,
    JoinsImage joins) {

  public static final UsersImage EMPTY =
      new UsersImage(
          PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty(), JoinsImage.EMPTY);

  public UserRights rightsOf(String user) {
    return rights.getOrDefault(user, UserRights.OF_EARLIER_USERS);
  }

  /** What the user may do stays as it is. */
  UsersImage with(User user) {
    return new UsersImage(users.with(user.name(), user), rights, roles, joins);
  }

  UsersImage with(JoinsImage changed) {
    return new UsersImage(users, rights, roles, changed);
  }

  UsersImage withoutUser(String name) {
    return new UsersImage(
        users.without(name), rights.without(name), roles, joins.withoutEnrolment(name));
  }

  UsersImage with(String user, UserRights changed) {
    return new UsersImage(users, rights.with(user, changed), roles, joins);
  }

  UsersImage withRole(String name, Grants grants) {
    return new UsersImage(users, rights, roles.with(name, grants), joins);
  }

  UsersImage withoutRole(String name) {
    PersistentMap<String, UserRights> without = rights;
    for (String user : rights.keySet()) {
      UserRights now = rights.get(user);
      if (now.roles().contains(name)) {
        without = without.with(user, now.withoutRole(name));
      }
    }
    return new UsersImage(users, without, roles.without(name), joins);
  }
}
