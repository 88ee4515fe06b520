package io.sluice.datanode.rights;

import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Resolves the privilege names of GRANT ... ON ... TO and REVOKE ... ON ... FROM. */
final class PrivilegeNames {
  private static final Set<Privilege> READ = Set.of(Privilege.READ_DATA, Privilege.READ_SCHEMA);
  private static final Set<Privilege> WRITE = Set.of(Privilege.WRITE_DATA, Privilege.WRITE_SCHEMA);
  private static final Set<Privilege> ALL =
      Set.of(
          Privilege.READ_DATA,
          Privilege.WRITE_DATA,
          Privilege.READ_SCHEMA,
          Privilege.WRITE_SCHEMA,
          Privilege.SYSTEM,
          Privilege.SECURITY);

  private PrivilegeNames() {}

  /** Returns the privileges that a GRANT adds. */
  static Set<Privilege> granted(List<String> names, List<List<String>> patterns)
      throws StatusException {
    return resolve(names, patterns, ALL);
  }

  /** Returns the privileges that a REVOKE removes. ALL leaves none, however it was granted. */
  static Set<Privilege> revoked(List<String> names, List<List<String>> patterns)
      throws StatusException {
    return resolve(names, patterns, EnumSet.allOf(Privilege.class));
  }

  private static Set<Privilege> resolve(
      List<String> names, List<List<String>> patterns, Set<Privilege> all) throws StatusException {
    boolean everywhere = patterns.equals(List.of(List.of("root", "**")));
    Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
    for (String name : names) {
      Set<Privilege> named =
          switch (name.toUpperCase(Locale.ROOT)) {
            case "ALL" -> all;
            case "READ" -> READ;
            case "WRITE" -> WRITE;
            default -> Set.of(Privilege.named(name).orElseThrow(() -> unknown(name)));
          };
      if (!everywhere && !named.stream().allMatch(Privilege::ofPaths)) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "[%s] can only be set on path: %s"
                .formatted(name.toUpperCase(Locale.ROOT), Grants.EVERYWHERE));
      }
      privileges.addAll(named);
    }
    return privileges;
  }

  private static StatusException unknown(String name) {
    return new StatusException(
        StatusCode.SQL_PARSE_ERROR,
        "No such privilege %s. Use ALL, READ, WRITE or one of %s."
            .formatted(name, EnumSet.range(Privilege.MAINTAIN, Privilege.SECURITY)));
  }
}
