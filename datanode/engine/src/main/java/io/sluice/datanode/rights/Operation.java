package io.sluice.datanode.rights;

import static io.sluice.common.rights.Privilege.APPLY_TEMPLATE;
import static io.sluice.common.rights.Privilege.CREATE_DATABASE;
import static io.sluice.common.rights.Privilege.CREATE_TIMESERIES;
import static io.sluice.common.rights.Privilege.DELETE_TIMESERIES;
import static io.sluice.common.rights.Privilege.EXTEND_TEMPLATE;
import static io.sluice.common.rights.Privilege.INSERT_TIMESERIES;
import static io.sluice.common.rights.Privilege.MAINTAIN;
import static io.sluice.common.rights.Privilege.MANAGE_DATABASE;
import static io.sluice.common.rights.Privilege.READ_DATA;
import static io.sluice.common.rights.Privilege.READ_SCHEMA;
import static io.sluice.common.rights.Privilege.READ_TEMPLATE;
import static io.sluice.common.rights.Privilege.READ_TEMPLATE_APPLICATION;
import static io.sluice.common.rights.Privilege.READ_TIMESERIES;
import static io.sluice.common.rights.Privilege.SYSTEM;
import static io.sluice.common.rights.Privilege.UPDATE_TEMPLATE;
import static io.sluice.common.rights.Privilege.WRITE_DATA;
import static io.sluice.common.rights.Privilege.WRITE_SCHEMA;

import io.sluice.common.rights.Permission;
import io.sluice.common.rights.Privilege;
import java.util.List;

/**
 * The permissions that the privileges of IoTDB 1.2 and those of later versions group differently.
 * For example, DELETE_TIMESERIES allows deleting points and series, which later versions assign to
 * WRITE_DATA and WRITE_SCHEMA. Each list is complete: a privilege that is not in it allows nothing.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists come from List.of.
public enum Operation implements Permission {
  READ_POINTS(READ_TIMESERIES, READ_DATA, WRITE_DATA),
  LIST_SERIES(READ_TIMESERIES, READ_SCHEMA, WRITE_SCHEMA),
  LIST_DATABASES(READ_TIMESERIES, READ_SCHEMA, WRITE_SCHEMA, MANAGE_DATABASE, SYSTEM),
  WRITE_POINTS(INSERT_TIMESERIES, WRITE_DATA),
  /** Creating a series by writing to it. */
  AUTO_CREATE_SERIES(INSERT_TIMESERIES, WRITE_SCHEMA),
  /** Creating a database by creating its first series. */
  AUTO_CREATE_DATABASE(
      INSERT_TIMESERIES, CREATE_TIMESERIES, CREATE_DATABASE, MANAGE_DATABASE, SYSTEM),
  DELETE_POINTS(DELETE_TIMESERIES, WRITE_DATA),
  DROP_SERIES(DELETE_TIMESERIES, WRITE_SCHEMA),
  ALTER_TEMPLATE(UPDATE_TEMPLATE, EXTEND_TEMPLATE, SYSTEM),
  SET_TEMPLATE(APPLY_TEMPLATE, SYSTEM),
  LIST_TEMPLATES(READ_TEMPLATE, READ_SCHEMA, WRITE_SCHEMA, SYSTEM),
  LIST_TEMPLATE_PATHS(READ_TEMPLATE_APPLICATION, READ_SCHEMA, WRITE_SCHEMA, SYSTEM),
  LIST_TEMPLATE_DEVICES(READ_TEMPLATE_APPLICATION, READ_SCHEMA, WRITE_SCHEMA),
  SHOW_CLUSTER(READ_TIMESERIES, MAINTAIN, SYSTEM),
  /** SYSTEM does not allow it, because IoTDB 2.x reserves it for root. */
  LOAD_CONFIGURATION(MAINTAIN);

  private final List<Privilege> grantedBy;

  Operation(Privilege... grantedBy) {
    this.grantedBy = List.of(grantedBy);
  }

  @Override
  public List<Privilege> grantedBy() {
    return grantedBy;
  }
}
