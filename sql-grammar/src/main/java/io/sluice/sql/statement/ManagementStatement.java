package io.sluice.sql.statement;

import io.sluice.sql.expression.Attribute;
import java.util.List;

/**
 * Statements with which a receiver manages its senders. {@code senders} is a pattern for names or a
 * cluster ID, and {@code pipe} is empty for all pipes.
 */
public sealed interface ManagementStatement extends Statement {
  /** ALTER SENDERS senders [PIPE pipe] SET attribute=value, ... */
  record Set(String senders, String pipe, List<Attribute> attributes)
      implements ManagementStatement {}

  /** ALTER SENDERS senders [PIPE pipe] RESET attribute, ... */
  record Reset(String senders, String pipe, List<String> attributes)
      implements ManagementStatement {}

  /** VERIFY SENDERS senders, or REPAIR SENDERS senders. */
  record Compare(String senders, boolean repair) implements ManagementStatement {}

  /** FETCH SENDERS senders FROM (SELECT ...). */
  record Fetch(String senders, PipeStatement.Selection selection) implements ManagementStatement {}

  /** STOP SENDER REQUEST id. */
  record Stop(long id) implements ManagementStatement {}

  /** SHOW SENDER SETTINGS. */
  record ShowSettings() implements ManagementStatement {}

  /** SHOW SENDER REQUESTS [senders], for which the ID is 0, or SHOW SENDER REQUEST id. */
  record ShowRequests(String senders, long id) implements ManagementStatement {}

  /** SHOW SENDER OUTAGES [senders]. */
  record ShowOutages(String senders) implements ManagementStatement {}
}
