package io.sluice.datanode.rights;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.PrivilegesReq;
import io.sluice.common.rpc.RoleInfo;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.RightsStatement;
import io.sluice.sql.statement.RightsStatement.Holder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Executes statements about roles and privileges. Thread-safe. */
public final class RightsStatements {
  private static final String ALL = "ALL";
  private static final String ROOT = "root";
  private static final int SERIES_NODES_MIN = 3;

  /** The privileges of IoTDB 1.2 that allow a part of what a later path privilege allows. */
  private static final Map<Privilege, Set<Privilege>> PREDECESSORS =
      Map.of(
          Privilege.READ_DATA, Set.of(Privilege.READ_TIMESERIES),
          Privilege.READ_SCHEMA, Set.of(Privilege.READ_TIMESERIES),
          Privilege.WRITE_DATA, Set.of(Privilege.INSERT_TIMESERIES, Privilege.DELETE_TIMESERIES),
          Privilege.WRITE_SCHEMA, Set.of(Privilege.INSERT_TIMESERIES, Privilege.DELETE_TIMESERIES));

  private final ConfigNodeClient configNode;
  private final ClusterRegions regions;

  /**
   * @param regions refreshed after a change, so that it applies on this node at once
   */
  public RightsStatements(ConfigNodeClient configNode, ClusterRegions regions) {
    this.configNode = configNode;
    this.regions = regions;
  }

  public StatementResult execute(RightsStatement statement) throws StatusException {
    if (statement instanceof RightsStatement.ListRoles list) {
      return roles(list.user());
    } else if (statement instanceof RightsStatement.ListUsers list) {
      return usersOf(list.role());
    } else if (statement instanceof RightsStatement.ListPrivileges list) {
      List<PathPattern> asked = list.patterns().stream().map(PathPattern::of).toList();
      return list.holder().ofRole()
          ? ofRole(list.holder().name(), asked)
          : ofUser(list.holder().name(), asked);
    }
    RemoteFailure.check(configNode.call(change(statement)));
    regions.refresh();
    return statement instanceof RightsStatement.RevokeOn revoke
        ? new StatementResult.Done(remaining(revoke))
        : new StatementResult.Done(withoutSeries(statement));
  }

  /** Warns of a grant on a database or a site itself; empty for any other statement. */
  private static String withoutSeries(RightsStatement statement) {
    List<List<String>> patterns = List.of();
    if (statement instanceof RightsStatement.Grant grant) {
      patterns = grant.patterns();
    } else if (statement instanceof RightsStatement.GrantOn grant) {
      patterns = grant.patterns();
    }
    return patterns.stream()
        .filter(nodes -> nodes.size() < SERIES_NODES_MIN && !nodes.contains("**"))
        .findFirst()
        .map(
            nodes ->
                "%1$s matches no series. To include those below it, use %1$s.**."
                    .formatted(PathPattern.of(nodes)))
        .orElse("");
  }

  /**
   * Warns of a grant that still allows what a REVOKE was meant to forbid; empty if there is none.
   */
  private String remaining(RightsStatement.RevokeOn revoke) throws StatusException {
    Set<Privilege> equivalent = EnumSet.noneOf(Privilege.class);
    for (Privilege revoked : PrivilegeNames.revoked(revoke.privileges(), revoke.patterns())) {
      equivalent.addAll(revoked.grantedBy());
      equivalent.addAll(PREDECESSORS.getOrDefault(revoked, Set.of()));
      Privilege.ALL.stream()
          .filter(old -> old.grantedBy().contains(revoked))
          .forEach(equivalent::add);
    }
    Holder holder = revoke.holder();
    Grants grants =
        holder.ofRole()
            ? CatalogRights.grants(role(regions.catalog(), holder.name()).getGrants())
            : CatalogRights.own(user(regions.catalog(), holder.name()));
    for (String path : grants.byPath().keySet()) {
      List<Privilege> left = grants.on(path).stream().filter(equivalent::contains).toList();
      if (!left.isEmpty()
          && revoke.patterns().stream()
              .map(PathPattern::of)
              .anyMatch(StoredPatterns.read(path)::overlaps)) {
        return "%s still has %s on %s. Revoke that too if the access should end."
            .formatted(holder.name(), left, StoredPatterns.unmark(path));
      }
    }
    return "";
  }

  private ConfigNodeClient.Call<Status> change(RightsStatement statement) throws StatusException {
    if (statement instanceof RightsStatement.CreateRole create) {
      return node -> node.createRole(create.name());
    } else if (statement instanceof RightsStatement.DropRole drop) {
      return node -> node.dropRole(drop.name());
    } else if (statement instanceof RightsStatement.GrantRole grant) {
      return node -> node.grantRole(grant.role(), grant.user());
    } else if (statement instanceof RightsStatement.RevokeRole revoke) {
      return node -> node.revokeRole(revoke.role(), revoke.user());
    } else if (statement instanceof RightsStatement.Grant grant) {
      PrivilegesReq request = request(grant.holder(), grant.privileges(), grant.patterns());
      return node -> node.grantPrivileges(request);
    } else if (statement instanceof RightsStatement.GrantOn grant) {
      Set<Privilege> privileges = PrivilegeNames.granted(grant.privileges(), grant.patterns());
      PrivilegesReq request = modernRequest(grant.holder(), privileges, grant.patterns());
      return node -> node.grantPrivileges(request.setGrantOption(grant.grantOption()));
    } else if (statement instanceof RightsStatement.RevokeOn revoke) {
      Set<Privilege> privileges = PrivilegeNames.revoked(revoke.privileges(), revoke.patterns());
      PrivilegesReq request = modernRequest(revoke.holder(), privileges, revoke.patterns());
      return node -> node.revokePrivileges(request);
    }
    RightsStatement.Revoke revoke = (RightsStatement.Revoke) statement;
    PrivilegesReq request = request(revoke.holder(), revoke.privileges(), revoke.patterns());
    return node -> node.revokePrivileges(request);
  }

  private PrivilegesReq modernRequest(
      Holder holder, Set<Privilege> privileges, List<List<String>> patterns)
      throws StatusException {
    // An older ConfigNode would take the request for the other form of the statement.
    regions.features().require(Feature.MODERN_PRIVILEGES);
    Set<String> names = privileges.stream().map(Privilege::name).collect(Collectors.toSet());
    List<String> paths = stored(patterns);
    return new PrivilegesReq(holder.name(), holder.ofRole(), names, paths).setModern(true);
  }

  /** While a node of an earlier version runs, a grant has the meaning that all nodes know. */
  private List<String> stored(List<List<String>> patterns) {
    boolean supported = regions.features().supports(Feature.QUOTED_NAMES);
    return patterns.stream()
        .map(PathPattern::of)
        .map(pattern -> StoredPatterns.write(supported ? pattern : pattern.skippingQuoted()))
        .toList();
  }

  private PrivilegesReq request(Holder holder, List<String> names, List<List<String>> patterns)
      throws StatusException {
    List<String> paths = stored(patterns);
    boolean everywhere = paths.equals(List.of(Grants.EVERYWHERE));
    Set<String> privileges = new TreeSet<>();
    boolean all = false;
    for (String name : names) {
      boolean ofPaths = false;
      if (name.equalsIgnoreCase(ALL)) {
        all = true;
      } else {
        Privilege privilege = privilege(name);
        privileges.add(privilege.name());
        ofPaths = privilege.ofPaths();
      }
      if (!everywhere && !ofPaths) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "%s is a global privilege. Omit the ON clause or use ON %s."
                .formatted(name, Grants.EVERYWHERE));
      }
    }
    // An empty list stands for all privileges, which may be more on a newer ConfigNode.
    Set<String> sent = all ? Set.of() : privileges;
    return new PrivilegesReq(holder.name(), holder.ofRole(), sent, paths);
  }

  private static Privilege privilege(String name) throws StatusException {
    return Privilege.named(name)
        .filter(Privilege.ALL::contains)
        .orElseThrow(
            () ->
                new StatusException(
                    StatusCode.SQL_PARSE_ERROR,
                    "No such privilege "
                        + name
                        + "; there are "
                        + Privilege.ALL
                        + ". For READ_DATA and the other privileges of IoTDB 1.3 and later, use GRANT ... ON ... TO USER or ROLE."));
  }

  /** The catalog after a refresh, since another node may have changed it just now. */
  private Catalog latest() throws StatusException {
    regions.refresh();
    return regions.catalog();
  }

  private StatementResult roles(String user) throws StatusException {
    Catalog catalog = latest();
    ResultTable table = new ResultTable().text("role");
    if (user == null) {
      CatalogRights.roles(catalog).stream().map(RoleInfo::getName).sorted().forEach(table::row);
    } else if (!user.equals(ROOT)) {
      rolesOf(user(catalog, user)).forEach(table::row);
    }
    return table.result();
  }

  private static Set<String> rolesOf(UserInfo user) {
    return user.isSetRoles() ? new TreeSet<>(user.getRoles()) : Set.of();
  }

  private StatementResult usersOf(String role) throws StatusException {
    Catalog catalog = latest();
    role(catalog, role);
    ResultTable table = new ResultTable().text("user");
    if (catalog.isSetUsers()) {
      catalog.getUsers().stream()
          .filter(user -> rolesOf(user).contains(role))
          .map(UserInfo::getName)
          .sorted()
          .forEach(table::row);
    }
    return table.result();
  }

  private StatementResult ofRole(String name, List<PathPattern> asked) throws StatusException {
    ResultTable table = new ResultTable().text("privilege");
    lines(CatalogRights.grants(role(latest(), name).getGrants()), asked).forEach(table::row);
    return table.result();
  }

  /** Lists a user's privileges; those without a role are the user's own. */
  private StatementResult ofUser(String name, List<PathPattern> asked) throws StatusException {
    Catalog catalog = latest();
    ResultTable table = new ResultTable().text("role", "privilege");
    if (name.equals(ROOT)) {
      Grants all = Grants.NONE.with(Grants.EVERYWHERE, Privilege.ALL);
      lines(all, asked).forEach(line -> table.row("", line));
      return table.result();
    }
    UserInfo user = user(catalog, name);
    lines(CatalogRights.own(user), asked).forEach(line -> table.row("", line));
    for (String role : rolesOf(user)) {
      lines(CatalogRights.grants(role(catalog, role).getGrants()), asked)
          .forEach(line -> table.row(role, line));
    }
    return table.result();
  }

  /**
   * @param asked only grants that overlap one of these patterns; empty for all
   */
  private static List<String> lines(Grants grants, List<PathPattern> asked) {
    List<String> lines = new ArrayList<>();
    for (String path : grants.byPath().keySet()) {
      if (asked.isEmpty() || asked.stream().anyMatch(StoredPatterns.read(path)::overlaps)) {
        Set<Privilege> grantable = grants.grantableOn(path);
        line(path, grants.on(path).stream().filter(one -> !grantable.contains(one)).toList(), "")
            .ifPresent(lines::add);
        line(path, grantable, Grants.GRANT_OPTION).ifPresent(lines::add);
      }
    }
    return lines;
  }

  private static Optional<String> line(
      String path, Collection<Privilege> privileges, String option) {
    PathPattern pattern = StoredPatterns.read(path);
    String suffix = option + (pattern.skipsQuoted() ? " (except names in backquotes)" : "");
    return privileges.isEmpty()
        ? Optional.empty()
        : Optional.of(
            privileges.stream()
                .map(Privilege::name)
                .collect(Collectors.joining(" ", pattern + " : ", suffix)));
  }

  private static UserInfo user(Catalog catalog, String name) throws StatusException {
    return CatalogRights.user(catalog, name)
        .orElseThrow(
            () ->
                new StatusException(StatusCode.USER_NOT_EXIST, "User " + name + " does not exist"));
  }

  private static RoleInfo role(Catalog catalog, String name) throws StatusException {
    return CatalogRights.roles(catalog).stream()
        .filter(role -> role.getName().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new StatusException(StatusCode.ROLE_NOT_EXIST, "Role " + name + " does not exist"));
  }
}
