package io.sluice.sql.statement;

import java.util.List;

/** Statements about roles and privileges. Names are without back-quotes and case-sensitive. */
public sealed interface RightsStatement extends Statement {
  /** Who has privileges: a user, or a role. */
  record Holder(String name, boolean ofRole) {}

  /** CREATE ROLE name. */
  record CreateRole(String name) implements RightsStatement {}

  /** DROP ROLE name. */
  record DropRole(String name) implements RightsStatement {}

  /**
   * GRANT USER or ROLE name PRIVILEGES privilege, ... [ON pattern, ...]; without ON, {@code
   * root.**}.
   *
   * @param privileges as written, at least one; ALL for all there are
   */
  record Grant(Holder holder, List<String> privileges, List<List<String>> patterns)
      implements RightsStatement {}

  /** REVOKE, like {@link Grant}. */
  record Revoke(Holder holder, List<String> privileges, List<List<String>> patterns)
      implements RightsStatement {}

  /** GRANT privilege, ... ON pattern, ... TO USER or ROLE name [WITH GRANT OPTION]. */
  record GrantOn(
      Holder holder, List<String> privileges, List<List<String>> patterns, boolean grantOption)
      implements RightsStatement {}

  /** REVOKE privilege, ... ON pattern, ... FROM USER or ROLE name. */
  record RevokeOn(Holder holder, List<String> privileges, List<List<String>> patterns)
      implements RightsStatement {}

  /** GRANT role TO user. */
  record GrantRole(String role, String user) implements RightsStatement {}

  /** REVOKE role FROM user. */
  record RevokeRole(String role, String user) implements RightsStatement {}

  /** LIST ROLE, or LIST [ALL] ROLE OF USER name; a null user lists all roles. */
  record ListRoles(String user) implements RightsStatement {}

  /** LIST [ALL] USER OF ROLE name. */
  record ListUsers(String role) implements RightsStatement {}

  /** LIST PRIVILEGES USER or ROLE name [ON pattern, ...]; no pattern for all. */
  record ListPrivileges(Holder holder, List<List<String>> patterns) implements RightsStatement {}
}
