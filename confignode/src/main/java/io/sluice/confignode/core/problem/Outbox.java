package io.sluice.confignode.core.problem;

import io.sluice.common.problem.WebhookFormat;
import io.sluice.common.time.RetryDelay;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo.Notice;
import io.sluice.confignode.core.metadata.Webhook;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides what one webhook receives, and when. It keeps one notice for each problem instead of a
 * queue of messages, so an unreachable webhook needs bounded memory and then gets a single message.
 */
public final class Outbox {
  /** Alertmanager forgets its alerts when it restarts. */
  private static final long REFRESH_MS = 60_000;

  private static final RetryDelay RETRY = new RetryDelay(2_000, 60_000);

  /** Changes that keep coming delay a message by at most this many intervals. */
  private static final int INTERVALS_MAX = 4;

  /** Further problems wait until the webhook has taken those that have ended. */
  private static final int NOTICES_MAX = ProblemTracker.PROBLEMS_MAX + 10_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final Webhook webhook;
  private final Map<String, Notice> notices = new HashMap<>();
  private long firstChangeAtMs = NEVER;
  private long lastChangeAtMs;
  private long repeatAtMs;
  private long retryAtMs;
  private long retryMs = RETRY.firstMs();
  private boolean sending;

  /** Continues with the webhook's own notices among those that the previous leader has stored. */
  public Outbox(Webhook webhook, Collection<Notice> stored, long nowMs) {
    this.webhook = webhook;
    this.repeatAtMs = nowMs;
    this.retryAtMs = nowMs;
    stored.stream()
        .filter(notice -> notice.webhook().equals(webhook.id()))
        .forEach(notice -> put(notice, nowMs));
  }

  /**
   * Notes the problems that have begun or ended. A symptom is omitted if this webhook reports its
   * cause.
   */
  public void follow(
      ProblemTracker tracker, Predicate<Problem> silenced, long nowMs, long epochMs) {
    Predicate<Problem> reported = problem -> webhook.reports(problem) && !silenced.test(problem);
    for (Problem problem : tracker.acute()) {
      Notice known = notices.get(problem.key());
      if (known != null && known.told()) {
        continue;
      }
      if (!reported.test(problem)
          || tracker.causesOf(problem, nowMs).anyMatch(reported.or(this::isTold))
          || tracker.restatedBy(problem).anyMatch(this::isTold)) {
        notices.remove(problem.key());
      } else if (known == null && notices.size() < NOTICES_MAX) {
        put(new Notice(webhook.id(), problem, false, 0), nowMs);
      } else if (known != null && !problem.part().isEmpty()) {
        // Further devices can have joined an incident while its message was being collected.
        notices.put(problem.key(), new Notice(webhook.id(), problem, false, known.endedMs()));
      }
    }
    for (Notice notice : notices()) {
      long endedMs = tracker.endedMs(notice.problem().key(), epochMs);
      if (notice.hasEnded() != (endedMs != 0)) {
        put(notice.with(notice.told(), endedMs), nowMs);
      }
    }
    if (pending() == 0) {
      firstChangeAtMs = NEVER;
    }
  }

  private boolean isTold(Problem problem) {
    Notice notice = notices.get(problem.key());
    return notice != null && notice.told();
  }

  private void put(Notice notice, long nowMs) {
    notices.put(notice.problem().key(), notice);
    if (notice.isPending()) {
      firstChangeAtMs = Math.min(firstChangeAtMs, nowMs);
      lastChangeAtMs = nowMs;
    }
  }

  /**
   * Returns the content of a request that is due. The caller must answer with {@link #delivered} or
   * {@link #failed}.
   */
  public Optional<List<Notice>> take(long nowMs) {
    boolean changes = firstChangeAtMs != NEVER && nowMs >= collectUntilMs();
    boolean refresh = webhook.format() == WebhookFormat.ALERTMANAGER;
    boolean repeat =
        nowMs >= repeatAtMs
            && (webhook.format() == WebhookFormat.PING || (refresh && notices.size() > pending()));
    if (sending || nowMs < retryAtMs || !(changes || repeat)) {
      return Optional.empty();
    }
    sending = true;
    return Optional.of(
        notices.values().stream()
            .filter(notice -> notice.isPending() ? changes : refresh)
            .sorted(Comparator.comparing(Notice::problem, Problem.MOST_SEVERE_FIRST))
            .toList());
  }

  private long collectUntilMs() {
    long intervalMs = webhook.intervalMs();
    return Math.min(
        Math.max(firstChangeAtMs + intervalMs, lastChangeAtMs + intervalMs / 3),
        firstChangeAtMs + INTERVALS_MAX * intervalMs);
  }

  /** Records a delivery. Its problems may have ended or returned in the meantime. */
  public void delivered(List<Notice> sent, long nowMs) {
    sending = false;
    retryMs = RETRY.firstMs();
    repeatAtMs =
        nowMs + (webhook.format() == WebhookFormat.PING ? webhook.intervalMs() : REFRESH_MS);
    for (Notice notice : sent) {
      String key = notice.problem().key();
      if (notice.hasEnded()) {
        notices.remove(key);
      } else {
        notices.put(key, notice.with(true, notices.getOrDefault(key, notice).endedMs()));
      }
    }
    if (sent.stream().anyMatch(Notice::isPending)) {
      firstChangeAtMs = pending() == 0 ? NEVER : nowMs;
    }
  }

  public void failed(long nowMs) {
    sending = false;
    retryAtMs = nowMs + retryMs;
    retryMs = RETRY.following(retryMs);
  }

  /** Returns the number of problems whose beginning or end is not delivered. */
  public long pending() {
    return notices.values().stream().filter(Notice::isPending).count();
  }

  /** Returns what the next leader needs. */
  public List<Notice> notices() {
    return List.copyOf(notices.values());
  }
}
