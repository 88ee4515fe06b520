package io.sluice.datanode.statement.sender;

import static io.sluice.datanode.statement.sender.TokenAttributes.invalid;

import io.sluice.common.problem.ProblemCode;
import io.sluice.common.problem.WebhookFormat;
import io.sluice.common.rpc.SilenceInfo;
import io.sluice.common.rpc.WebhookInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.statement.ProblemStatement;
import io.sluice.sql.time.DurationText;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Validates the WITH clauses of CREATE WEBHOOK and CREATE SILENCE. No error repeats a secret. */
final class NotificationAttributes {
  private static final int URL_CHARS_MAX = 2_000;
  private static final int SUBJECT_CHARS_MAX = 256;
  private static final long INTERVAL_MS_MAX = 3_600_000;

  /**
   * Longer than the default interval of heartbeats, over which the edges of one outage fall silent.
   */
  private static final String COLLECTING = "35s";

  private NotificationAttributes() {}

  static WebhookInfo webhook(ProblemStatement.CreateWebhook create) throws StatusException {
    Map<String, String> given =
        TokenAttributes.byName(
            create.attributes(), List.of("url", "format", "authorization", "severity", "interval"));
    WebhookFormat format = oneOf(given, "format", List.of(WebhookFormat.values()));
    ProblemCode.Severity severity =
        oneOf(
            given,
            "severity",
            List.of(ProblemCode.Severity.WARNING, ProblemCode.Severity.CRITICAL));
    String authorization = given.getOrDefault("authorization", "");
    if (!authorization.matches("[ -~]{0,4000}")) {
      throw invalid(
          "authorization must consist of at most 4000 printable ASCII characters, such as 'Bearer TOKEN'.");
    }
    long intervalMs =
        DurationText.fixedTicks(
                given.getOrDefault("interval", format == WebhookFormat.PING ? "1m" : COLLECTING),
                TimePrecision.MILLISECOND)
            .orElse(0);
    if (intervalMs < 1_000 || intervalMs > INTERVAL_MS_MAX) {
      throw invalid("interval must be a duration from 1s to 1h, such as '35s' or '5m'.");
    }
    URI url = url(given.getOrDefault("url", ""));
    if (format == WebhookFormat.ALERTMANAGER
        && url.getPath().length() <= 1
        && url.getQuery() == null) {
      url = url.resolve("/api/v2/alerts");
    }
    return new WebhookInfo(
        create.name(), format.name(), url.toString(), authorization, severity.name(), intervalMs);
  }

  private static URI url(String text) throws StatusException {
    String advice =
        "url must be an http or https URL of at most %d characters, such as 'https://example.com/hook'. Its host name must not contain an underscore."
            .formatted(URL_CHARS_MAX);
    URI url;
    try {
      url = new URI(text.strip());
    } catch (URISyntaxException e) {
      throw invalid(advice);
    }
    boolean http =
        "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
    if (!http || url.getHost() == null || url.getPort() > 65_535 || text.length() > URL_CHARS_MAX) {
      throw invalid(advice);
    }
    if (url.getUserInfo() != null) {
      throw invalid(
          "url must not contain a user or a password. Use authorization='Basic ...' instead.");
    }
    return url;
  }

  /** The first option is the default. */
  private static <E extends Enum<E>> E oneOf(
      Map<String, String> given, String attribute, List<E> options) throws StatusException {
    String value = given.getOrDefault(attribute, options.get(0).name());
    return options.stream()
        .filter(option -> option.name().equalsIgnoreCase(value))
        .findFirst()
        .orElseThrow(
            () ->
                invalid(
                    "%s must be one of %s."
                        .formatted(attribute, options.toString().toLowerCase(Locale.ROOT))));
  }

  static SilenceInfo silence(ProblemStatement.CreateSilence create, String user, long nowMs)
      throws StatusException {
    Map<String, String> given =
        TokenAttributes.byName(create.attributes(), List.of("subject", "code", "expires", "only"));
    String subject = given.getOrDefault("subject", "*");
    if (subject.isEmpty() || subject.length() > SUBJECT_CHARS_MAX) {
      throw invalid(
          "subject must have 1 to %d characters. * matches any characters."
              .formatted(SUBJECT_CHARS_MAX));
    }
    String code = given.getOrDefault("code", "").toUpperCase(Locale.ROOT);
    if (given.containsKey("code") && ProblemCode.named(code).isEmpty()) {
      throw invalid(
          "code must be a Code of SHOW PROBLEMS, such as 'SILENT'. Omit it to silence all codes.");
    }
    if (!given.getOrDefault("only", "present").equalsIgnoreCase("present")) {
      throw invalid("only must be 'present'. Omit it to silence later problems too.");
    }
    return new SilenceInfo(
            create.name(),
            subject,
            code,
            TokenAttributes.expiry(given.getOrDefault("expires", "2h"), nowMs),
            user)
        .setOnlyPresent(given.containsKey("only"));
  }
}
