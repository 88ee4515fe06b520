package io.sluice.sql.refusal;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes, by their first words, the statements of IoTDB for features that Sluice lacks. It is
 * asked only about text that the grammar has rejected, so these words need not be keywords.
 */
public final class UnsupportedStatements {
  private static final int EXAMINED_CHARS_MAX = 1_000;

  private static final Pattern TABLE_MODEL =
      start(
          "USE|UPDATE|DESC|DESCRIBE|SHOW TABLES|SHOW CREATE TABLE|(CREATE|ALTER|DROP) TABLE"
              + "|COMMENT ON (TABLE|COLUMN)");

  private static final List<Missing> MISSING =
      List.of(
          missing(
              "(CREATE( OR REPLACE)?|ALTER|DROP|DELETE|SHOW|COUNT) VIEWS?",
              "there are no views. Use an alias or a continuous query"),
          missing(
              "(CREATE|DROP) PIPEPLUGIN",
              "pipes cannot be extended. SHOW PIPEPLUGINS lists the built-in plugins"),
          missing(
              "(CREATE|DROP|SHOW) (TOPIC|SUBSCRIPTIONS?)",
              "there are no subscriptions. Use a pipe to replicate data"),
          missing(
              "(CREATE|DROP|LOAD|UNLOAD) MODEL|SHOW (LOADED )?MODELS|SHOW AI_DEVICES"
                  + "|CALL INFERENCE|REMOVE AINODE",
              "there are no AINodes"),
          missing("(SET|SHOW) THROTTLE QUOTA", "only SET SPACE QUOTA is available"),
          missing(
              "(CREATE|START|STOP|DROP) SERVICE|SHOW SERVICES",
              "use enable_rest_service and enable_mqtt_service in the configuration"),
          missing(
              "(DELETE|DROP) PARTITION|(SHOW|COUNT) (TIMESLOTID|TIMEPARTITION)"
                  + "|REPAIR DATA PARTITION TABLE",
              "there are no time partitions. DELETE FROM removes a time range"),
          missing(
              "SHOW (DATA|SCHEMA) (REGIONID|SERIESSLOTID)",
              "SHOW REGIONS lists the regions of each database"),
          missing(
              "RECONSTRUCT REGION",
              "use SCRUB REGION to repair a replica, or REMOVE REGION and EXTEND REGION to replace"
                  + " it"),
          missing("VERIFY CONNECTION", "SHOW CLUSTER shows which nodes answer"),
          missing(
              "(START|STOP) REPAIR DATA",
              "files are always sorted. SCRUB REGIONS finds and repairs corrupt files"),
          missing("SETTLE", "compaction applies deletions automatically"),
          missing(
              "SHOW (FLUSH INFO|LOCK INFO|QUERY RESOURCE|DISK_USAGE)",
              "use the metrics that docs/reference/metrics.md describes"),
          missing("LOAD TIMESERIES", "use CREATE TIMESERIES"),
          missing(
              "(REMOVE|UNLOAD)(?= ?['\"])",
              "files cannot be detached. Use DELETE FROM or ./sluice export"),
          missing("DEBUG", "use EXPLAIN"),
          clause(
              "ALTER TIMESERIES .* (SET STORAGE_PROPERTIES)",
              "the encoding and compression of a series are fixed. Copy its points to a new"
                  + " series with SELECT INTO"),
          clause(
              "ALTER USER \\S+ (RENAME TO|ACCOUNT UNLOCK)",
              "only the password of a user can be changed"),
          clause(
              "SHOW (?:QUERIES|QUERY PROCESSLIST) (WHERE|ORDER BY)",
              "SHOW QUERIES accepts only LIMIT and OFFSET"));

  /**
   * Statements of one feature.
   *
   * @param words matches in uppercase text with single blanks; group 1 names what is unsupported
   */
  private record Missing(Pattern words, String advice) {}

  private UnsupportedStatements() {}

  private static Missing missing(String words, String advice) {
    return new Missing(start(words), advice);
  }

  private static Missing clause(String words, String advice) {
    return new Missing(Pattern.compile(words + "\\b"), advice);
  }

  private static Pattern start(String words) {
    return Pattern.compile("(" + words + ")\\b");
  }

  /** Returns the error for a statement that is valid only in IoTDB; empty for any other text. */
  public static Optional<SqlException> refusal(String sql) {
    String words =
        sql.substring(0, Math.min(sql.length(), EXAMINED_CHARS_MAX))
            .strip()
            .replaceAll("\\s+", " ")
            .toUpperCase(Locale.ROOT);
    Matcher table = TABLE_MODEL.matcher(words);
    if (table.lookingAt()) {
      return Optional.of(SqlException.tableModel(table.group(1)));
    }
    for (Missing missing : MISSING) {
      Matcher found = missing.words().matcher(words);
      if (found.lookingAt()) {
        return Optional.of(
            SqlException.semantic(found.group(1) + " is not supported: " + missing.advice()));
      }
    }
    return Optional.empty();
  }
}
