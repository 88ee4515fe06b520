package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.sql.statement.RightsStatement;
import io.sluice.sql.statement.RightsStatement.Holder;
import java.util.List;

/** The privileges needed to grant, revoke and list privileges. */
final class RightsNeeds {
  private RightsNeeds() {}

  static Need of(RightsStatement statement, String user) {
    if (statement instanceof RightsStatement.Grant grant) {
      return Need.of(toGrant(grant.holder()));
    } else if (statement instanceof RightsStatement.Revoke revoke) {
      return Need.of(toRevoke(revoke.holder()));
    } else if (statement instanceof RightsStatement.GrantOn grant) {
      return orGrantOption(toGrant(grant.holder()), grant.privileges(), grant.patterns());
    } else if (statement instanceof RightsStatement.RevokeOn revoke) {
      return orGrantOption(toRevoke(revoke.holder()), revoke.privileges(), revoke.patterns());
    } else if (statement instanceof RightsStatement.ListRoles list) {
      Need any = Need.of(Privilege.LIST_ROLE);
      return user.equals(list.user()) ? any.orModern(Need.NOTHING) : any;
    } else if (statement instanceof RightsStatement.ListPrivileges list) {
      return listing(list.holder(), user);
    }
    return Need.ROOT;
  }

  private static Privilege toGrant(Holder holder) {
    return holder.ofRole() ? Privilege.GRANT_ROLE_PRIVILEGE : Privilege.GRANT_USER_PRIVILEGE;
  }

  private static Privilege toRevoke(Holder holder) {
    return holder.ofRole() ? Privilege.REVOKE_ROLE_PRIVILEGE : Privilege.REVOKE_USER_PRIVILEGE;
  }

  /** Needs {@code general}, or the grant option for each named privilege on each pattern. */
  private static Need orGrantOption(
      Privilege general, List<String> names, List<List<String>> patterns) {
    return new Need(
        general,
        (rights, schema) -> {
          if (rights.everywhere(general)) {
            return;
          }
          for (Privilege privilege : PrivilegeNames.granted(names, patterns)) {
            for (List<String> nodes : patterns) {
              PathPattern pattern = PathPattern.of(nodes);
              if (!rights.mayGrant(privilege, pattern)) {
                throw Need.missing(
                    "SECURITY, or " + privilege + " on " + pattern + Grants.GRANT_OPTION);
              }
            }
          }
        });
  }

  /** Any privilege of IoTDB 1.3 or later lets a user list its own privileges and its roles'. */
  private static Need listing(Holder holder, String user) {
    Privilege general = holder.ofRole() ? Privilege.LIST_ROLE : Privilege.LIST_USER;
    return new Need(
        general,
        (rights, schema) -> {
          boolean own =
              holder.ofRole() ? rights.hasRole(holder.name()) : holder.name().equals(user);
          if (!(own && rights.modern())) {
            Need.of(general).check(rights, schema);
          }
        });
  }
}
