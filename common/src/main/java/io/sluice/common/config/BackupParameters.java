package io.sluice.common.config;

import io.sluice.common.time.DurationSyntax;
import java.time.Duration;
import java.util.List;

/** The parameters of scheduled backups. */
public final class BackupParameters {
  private static final Duration INTERVAL_MIN = Duration.ofSeconds(1);
  private static final Duration INTERVAL_MAX = Duration.ofDays(999_999);
  private static final String INTERVAL_RANGE = "a duration of at least 1s, such as 1h30m or 1w";

  public static final Parameter<String> TARGET =
      parameter(
          "backup_target",
          Parameter.parsed("a directory, or s3://BUCKET/PREFIX", BackupParameters::target),
          "",
          "Where scheduled backups go. Prepare the target with sluice backup --init. An empty value turns the schedule off.");
  public static final Parameter<Duration> INTERVAL =
      parameter(
          "backup_interval",
          Parameter.parsed(INTERVAL_RANGE, BackupParameters::interval),
          "1h",
          "The time from the start of one scheduled backup to the start of the next.");
  public static final Parameter<BackupRetention> KEEP =
      parameter(
          "backup_keep",
          Parameter.parsed(
              "a list of numbers, each followed by latest, hourly, daily, weekly or monthly",
              BackupRetention::parse),
          "3 latest, 24 hourly, 30 daily",
          "Which scheduled backups are kept. For example, 30 daily keeps the last backup of each of the last 30 days that have one.");
  public static final Parameter<String> KEY_FILE =
      parameter(
          "backup_key_file",
          Parameter.requiredText("a path"),
          "backup.key",
          "The file with the key that encrypts scheduled backups. A relative path is below the home directory. All nodes of a cluster need the same key.");
  public static final Parameter<Duration> CHECK_INTERVAL =
      parameter(
          "backup_check_interval",
          Parameter.parsed(INTERVAL_RANGE, BackupParameters::interval),
          "30d",
          "The time in which all objects in the target are downloaded and verified once, if backup_check_budget allows it. Each backup checks its share.");

  public static final Parameter<Long> CHECK_BUDGET =
      parameter(
          "backup_check_budget",
          Parameter.parsed("a size per month, such as 50GB/month", BackupParameters::monthlyBytes),
          "50GB/month",
          "How much the checks may download from the target in each calendar month in UTC. An empty value removes the limit.");

  public static final List<Parameter<?>> ALL =
      List.of(TARGET, INTERVAL, KEEP, KEY_FILE, CHECK_INTERVAL, CHECK_BUDGET);

  private BackupParameters() {}

  private static <T> Parameter<T> parameter(
      String key, Parameter.ValueType<T> type, String defaultText, String meaning) {
    return new Parameter<>(
        key,
        Parameter.ConfFile.COMMON,
        type,
        defaultText,
        Parameter.Reload.AT_LOAD_CONFIGURATION,
        meaning);
  }

  /** The error omits the text, which may contain credentials. */
  private static String target(String text) {
    if (text.matches("(?s)\\w+:.*") && !text.matches("s3://[\\w.-]+(/\\w[\\w.=-]*)*/?")) {
      throw new IllegalArgumentException(
          "expected a directory or s3://BUCKET/PREFIX, with letters, digits and . - _ = / in the prefix. The endpoint and the credentials belong in the AWS environment variables");
    }
    return text;
  }

  private static long monthlyBytes(String text) {
    if (text.isEmpty()) {
      return Long.MAX_VALUE;
    }
    String advice =
        "'" + text + "' is not a size above 0 per month, such as 50GB/month or 1.5TiB/month";
    try {
      ByteBudget budget = ByteBudget.parse(text);
      if (budget.period() == ByteBudget.Period.MONTH) {
        return budget.bytes();
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(advice, e);
    }
    throw new IllegalArgumentException(advice);
  }

  private static Duration interval(String text) {
    return DurationSyntax.setting(text, INTERVAL_MIN, INTERVAL_MAX)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "'" + text + "' is not an interval such as 15m, 1h or 7d"));
  }
}
