package io.sluice.sql.builder;

import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.statement.RightsStatement;
import io.sluice.sql.statement.RightsStatement.Holder;
import io.sluice.sql.statement.Statement;
import java.util.List;

/** Statements about roles and privileges. */
final class RightsBuilder {
  private RightsBuilder() {}

  static Statement rights(SqlGrammar.RightsContext context) {
    if (context instanceof SqlGrammar.CreateRoleContext create) {
      return new RightsStatement.CreateRole(Words.name(create.role));
    } else if (context instanceof SqlGrammar.DropRoleContext drop) {
      return new RightsStatement.DropRole(Words.name(drop.role));
    } else if (context instanceof SqlGrammar.GrantRoleContext grant) {
      return new RightsStatement.GrantRole(Words.name(grant.role), Words.name(grant.userName()));
    } else if (context instanceof SqlGrammar.RevokeRoleContext revoke) {
      return new RightsStatement.RevokeRole(Words.name(revoke.role), Words.name(revoke.userName()));
    } else if (context instanceof SqlGrammar.GrantPrivilegesContext grant) {
      return new RightsStatement.Grant(
          holder(grant.holder()),
          privileges(grant.privileges()),
          patternsOrEverything(grant.path()));
    } else if (context instanceof SqlGrammar.RevokePrivilegesContext revoke) {
      return new RightsStatement.Revoke(
          holder(revoke.holder()),
          privileges(revoke.privileges()),
          patternsOrEverything(revoke.path()));
    } else if (context instanceof SqlGrammar.GrantOnContext grant) {
      return new RightsStatement.GrantOn(
          holder(grant.holder()),
          privileges(grant.privileges()),
          Words.patterns(grant.path()),
          grant.OPTION() != null);
    } else if (context instanceof SqlGrammar.RevokeOnContext revoke) {
      return new RightsStatement.RevokeOn(
          holder(revoke.holder()), privileges(revoke.privileges()), Words.patterns(revoke.path()));
    } else if (context instanceof SqlGrammar.ListRolesContext list) {
      return new RightsStatement.ListRoles(
          list.userName() == null ? null : Words.name(list.userName()));
    } else if (context instanceof SqlGrammar.ListUsersOfRoleContext list) {
      return new RightsStatement.ListUsers(Words.name(list.role));
    }
    SqlGrammar.ListPrivilegesContext list = (SqlGrammar.ListPrivilegesContext) context;
    return new RightsStatement.ListPrivileges(holder(list.holder()), Words.patterns(list.path()));
  }

  private static Holder holder(SqlGrammar.HolderContext holder) {
    return holder.ROLE() == null
        ? new Holder(Words.name(holder.userName()), false)
        : new Holder(Words.name(holder.role), true);
  }

  private static List<String> privileges(SqlGrammar.PrivilegesContext privileges) {
    return privileges.identifier().stream().map(Words::name).toList();
  }

  private static List<List<String>> patternsOrEverything(List<SqlGrammar.PathContext> paths) {
    return paths.isEmpty() ? List.of(Words.EVERYTHING) : Words.patterns(paths);
  }
}
