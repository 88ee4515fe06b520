package io.sluice.common.rights;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What can be granted: the privileges of IoTDB 1.2 in their order, {@link #MAINTAIN}, and the
 * privileges of IoTDB 1.3 and 2.x, which include some of the others. Some are of statements that
 * are not here: scripts grant them. On disk and wire a privilege is its name.
 */
public enum Privilege implements Permission {
  CREATE_DATABASE(true),
  INSERT_TIMESERIES(true),
  READ_TIMESERIES(true),
  CREATE_TIMESERIES(true),
  DELETE_TIMESERIES(true),
  CREATE_USER(false),
  DELETE_USER(false),
  MODIFY_PASSWORD(false),
  LIST_USER(false),
  GRANT_USER_PRIVILEGE(false),
  REVOKE_USER_PRIVILEGE(false),
  GRANT_USER_ROLE(false),
  REVOKE_USER_ROLE(false),
  CREATE_ROLE(false),
  DELETE_ROLE(false),
  LIST_ROLE(false),
  GRANT_ROLE_PRIVILEGE(false),
  REVOKE_ROLE_PRIVILEGE(false),
  CREATE_FUNCTION(false),
  DROP_FUNCTION(false),
  CREATE_TRIGGER(true),
  DROP_TRIGGER(true),
  START_TRIGGER(true),
  STOP_TRIGGER(true),
  CREATE_CONTINUOUS_QUERY(false),
  DROP_CONTINUOUS_QUERY(false),
  DELETE_DATABASE(true),
  ALTER_TIMESERIES(true),
  UPDATE_TEMPLATE(false),
  READ_TEMPLATE(false),
  APPLY_TEMPLATE(true),
  READ_TEMPLATE_APPLICATION(false),
  SHOW_CONTINUOUS_QUERIES(false),
  CREATE_PIPEPLUGIN(false),
  DROP_PIPEPLUGIN(false),
  SHOW_PIPEPLUGINS(false),
  CREATE_PIPE(false),
  START_PIPE(false),
  STOP_PIPE(false),
  DROP_PIPE(false),
  SHOW_PIPES(false),
  /** Nodes, regions, configuration, background tasks, and the queries of others. */
  MAINTAIN(false),

  READ_DATA(true),
  WRITE_DATA(true, READ_DATA),
  READ_SCHEMA(true),
  WRITE_SCHEMA(true, READ_SCHEMA, CREATE_TIMESERIES, ALTER_TIMESERIES),
  MANAGE_USER(false, CREATE_USER, DELETE_USER, MODIFY_PASSWORD, LIST_USER),
  MANAGE_ROLE(false, CREATE_ROLE, DELETE_ROLE, LIST_ROLE, GRANT_USER_ROLE, REVOKE_USER_ROLE),
  USE_TRIGGER(false),
  USE_UDF(false, CREATE_FUNCTION, DROP_FUNCTION),
  USE_CQ(false, CREATE_CONTINUOUS_QUERY, DROP_CONTINUOUS_QUERY, SHOW_CONTINUOUS_QUERIES),
  USE_PIPE(false, CREATE_PIPE, START_PIPE, STOP_PIPE, DROP_PIPE, SHOW_PIPES),
  USE_MODEL(false),
  EXTEND_TEMPLATE(false),
  MANAGE_DATABASE(false, CREATE_DATABASE, DELETE_DATABASE),
  SYSTEM(
      false,
      MAINTAIN,
      MANAGE_DATABASE,
      USE_TRIGGER,
      USE_UDF,
      USE_CQ,
      USE_PIPE,
      USE_MODEL,
      EXTEND_TEMPLATE,
      UPDATE_TEMPLATE,
      READ_TEMPLATE),
  SECURITY(
      false,
      MANAGE_USER,
      MANAGE_ROLE,
      GRANT_USER_PRIVILEGE,
      REVOKE_USER_PRIVILEGE,
      GRANT_ROLE_PRIVILEGE,
      REVOKE_ROLE_PRIVILEGE);

  /** What ALL stands for in GRANT ... PRIVILEGES: the privileges of version 0.2.0, in order. */
  public static final Set<Privilege> ALL =
      Collections.unmodifiableSet(EnumSet.range(CREATE_DATABASE, MAINTAIN));

  private final boolean ofPaths;
  private final List<Privilege> included;

  Privilege(boolean ofPaths, Privilege... included) {
    this.ofPaths = ofPaths;
    this.included = List.of(included);
  }

  /** Returns whether it is a privilege of IoTDB 1.3 and later, which version 0.2.0 lacks. */
  public boolean modern() {
    return !ALL.contains(this);
  }

  @Override
  public List<Privilege> grantedBy() {
    return Stream.of(values()).filter(other -> other.includes(this)).toList();
  }

  private boolean includes(Privilege other) {
    return this == other || included.stream().anyMatch(one -> one.includes(other));
  }

  /** Whether it can be had for some paths only. */
  public boolean ofPaths() {
    return ofPaths;
  }

  /** In any case; also by the names that two of them had before 1.0. */
  public static Optional<Privilege> named(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    String today =
        switch (upper) {
          case "SET_STORAGE_GROUP" -> CREATE_DATABASE.name();
          case "DELETE_STORAGE_GROUP" -> DELETE_DATABASE.name();
          default -> upper;
        };
    return Stream.of(values()).filter(one -> one.name().equals(today)).findFirst();
  }
}
