package io.sluice.sql.statement;

import io.sluice.common.time.TimeRange;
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

  /** [EXPLAIN] ALTER SENDERS senders [PIPE pipe] REVERT [attribute, ...] TO VERSION version. */
  record Revert(String senders, String pipe, List<String> attributes, long version, boolean dryRun)
      implements ManagementStatement {}

  /** START SENDERS senders [PIPE pipe]. */
  record Start(String senders, String pipe) implements ManagementStatement {}

  /** RETRY SENDERS senders [PIPE pipe] QUARANTINE. */
  record Retry(String senders, String pipe) implements ManagementStatement {}

  /** RECOMPUTE SENDERS senders CONTINUOUS QUERY name [FORCE] WHERE time range. */
  record Recompute(String senders, ContinuousQueryStatement.Recompute query)
      implements ManagementStatement {}

  /** SHOW SENDER VERSIONS [senders]. */
  record ShowVersions(String senders, Slice rows) implements ManagementStatement {}

  /** SHOW SENDER CONFIGURATION [senders]. */
  record ShowRunning(String senders) implements ManagementStatement {}

  /** VERIFY or REPAIR SENDERS senders [WHERE time range]. */
  record Compare(String senders, boolean repair, TimeRange times) implements ManagementStatement {}

  /** FETCH SENDERS senders FROM (SELECT ...). */
  record Fetch(String senders, PipeStatement.Selection selection) implements ManagementStatement {}

  /** STOP SENDER REQUEST id. */
  record Stop(long id) implements ManagementStatement {}

  /** EXPLAIN ALTER SENDERS ... SET ..., which changes nothing. */
  record DryRun(Set change) implements ManagementStatement {}

  /** INSPECT SENDERS senders subject [pattern]. The subject is in upper case and unchecked. */
  record Inspect(String senders, String subject, List<String> pattern)
      implements ManagementStatement {}

  /** SHOW SENDER ANSWER id [senders]. */
  record ShowAnswer(String senders, long id) implements ManagementStatement {}

  /** SHOW SENDER SETTINGS [senders]; {@code senders} is empty for all stored settings. */
  record ShowSettings(String senders) implements ManagementStatement {}

  /** SHOW RECEIVED SETTINGS, which runs at a sender. */
  record ShowReceived() implements ManagementStatement {}

  /** SHOW SENDER REQUESTS [senders], for which the ID is 0, or SHOW SENDER REQUEST id. */
  record ShowRequests(String senders, long id) implements ManagementStatement {}

  /** SHOW SENDER OUTAGES [senders]. */
  record ShowOutages(String senders) implements ManagementStatement {}
}
