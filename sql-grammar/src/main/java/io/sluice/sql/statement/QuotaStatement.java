package io.sluice.sql.statement;

import java.util.List;

/** Statements about the space quotas of databases. */
public sealed interface QuotaStatement extends Statement {
  /** The value of a limit that the statement omits. */
  long UNCHANGED = 0;

  long UNLIMITED = Long.MAX_VALUE;

  /** SET SPACE QUOTA limit=value, ... ON database, .... */
  record Set(List<String> databases, long devices, long series, long diskBytes)
      implements QuotaStatement {}

  /** SHOW SPACE QUOTA [database, ...]; without databases, it shows all that have a quota. */
  record Show(List<String> databases) implements QuotaStatement {}
}
