package io.sluice.confignode.problems;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.common.problem.WebhookFormat;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo.Notice;
import io.sluice.confignode.core.metadata.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the bodies of the requests to webhooks, as {@code docs/fleet/monitoring.md} describes
 * them.
 *
 * @param cluster the name of this cluster
 */
record WebhookBodies(String cluster, long nowMs) {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final int PROBLEMS_PER_REQUEST = 1_000;

  /**
   * Alertmanager ends an alert that is not repeated for this long. An outage of this cluster must
   * not end it early.
   */
  private static final long ALERT_VALID_MS = 86_400_000;

  private static final long TEST_VALID_MS = 120_000;

  /** Returns the bodies of the requests that deliver these notices. */
  List<String> of(WebhookFormat format, List<Notice> notices) {
    return switch (format) {
      case PING -> List.of("");
      case SLACK -> List.of(slack(MessageText.of(cluster, notices)));
      case JSON ->
          batches(notices)
              .map(batch -> json(MessageText.of(cluster, batch), false, batch))
              .toList();
      case ALERTMANAGER ->
          batches(notices)
              .map(
                  batch ->
                      JSON.arrayNode().addAll(batch.stream().map(this::alert).toList()).toString())
              .toList();
    };
  }

  String test(WebhookFormat format) {
    String text = "Sluice " + cluster + ": this is a test message.";
    return switch (format) {
      case PING -> "";
      case SLACK -> slack(text);
      case JSON -> json(text, true, List.of());
      case ALERTMANAGER ->
          JSON.arrayNode().add(alert("SluiceTest", text, nowMs, nowMs + TEST_VALID_MS)).toString();
    };
  }

  private static Stream<List<Notice>> batches(List<Notice> all) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + PROBLEMS_PER_REQUEST)
        .mapToObj(from -> all.subList(from, Math.min(all.size(), from + PROBLEMS_PER_REQUEST)));
  }

  private String json(String text, boolean test, List<Notice> notices) {
    ObjectNode body =
        JSON.objectNode()
            .put("cluster", cluster)
            .put("time", time(nowMs))
            .put("test", test)
            .put("text", text);
    ArrayNode problems = body.putArray("problems");
    for (Notice notice : notices) {
      Problem problem = notice.problem();
      Subject subject = problem.subject();
      problems
          .addObject()
          .put("id", problem.id())
          .put("status", notice.hasEnded() ? "ended" : "began")
          .put("severity", problem.code().severity().name())
          .put("code", problem.code().name())
          .put("kind", subject.kind().name())
          .put("subject", subject.name())
          .put("clusterId", subject.kind() == Subject.Kind.EDGE ? subject.id() : null)
          .put("since", time(problem.sinceMs()))
          .put("until", notice.hasEnded() ? time(notice.endedMs()) : null)
          .put("text", problem.finding().text())
          .put("remedy", problem.code().remedy());
    }
    return body.toString();
  }

  /**
   * Without these escapes and flags, the text of an edge could mention users or disguise a link.
   */
  private static String slack(String text) {
    return JSON.objectNode()
        .put("text", text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"))
        .put("mrkdwn", false)
        .put("parse", "none")
        .put("link_names", false)
        .put("unfurl_links", false)
        .put("unfurl_media", false)
        .toString();
  }

  private ObjectNode alert(Notice notice) {
    Problem problem = notice.problem();
    Subject subject = problem.subject();
    ObjectNode alert =
        alert(
            "SluiceProblem",
            subject.name() + ": " + problem.finding().text(),
            problem.sinceMs(),
            notice.hasEnded() ? Math.min(notice.endedMs(), nowMs) : nowMs + ALERT_VALID_MS);
    alert
        .withObjectProperty("labels")
        .put("code", problem.code().name())
        .put("severity", problem.code().severity().name().toLowerCase(Locale.ROOT))
        .put("kind", subject.kind().name().toLowerCase(Locale.ROOT))
        .put("name", subject.name())
        .put("id", subject.id());
    if (!problem.part().isEmpty()) {
      alert.withObjectProperty("labels").put("part", problem.part());
    }
    alert.withObjectProperty("annotations").put("description", problem.code().remedy());
    return alert;
  }

  private ObjectNode alert(String name, String summary, long startMs, long endMs) {
    // Alertmanager rejects an alert that ends before it starts, as after a correction of the clock.
    ObjectNode alert =
        JSON.objectNode()
            .put("startsAt", time(Math.min(startMs, endMs)))
            .put("endsAt", time(endMs));
    alert.putObject("labels").put("alertname", name).put("cluster", cluster);
    alert.putObject("annotations").put("summary", summary);
    return alert;
  }

  private static String time(long epochMs) {
    return Instant.ofEpochMilli(epochMs).toString();
  }
}
