package io.sluice.confignode.problems;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.feature.Feature;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.problem.WebhookFormat;
import io.sluice.common.rpc.ProblemInfo;
import io.sluice.common.rpc.WebhookInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.ProblemCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.ProblemsImage;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.metadata.Webhook;
import io.sluice.confignode.core.problem.Outbox;
import io.sluice.confignode.core.problem.ProblemHistory;
import io.sluice.confignode.core.problem.ProblemTracker;
import io.sluice.confignode.core.problem.Survey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the list of problems for one term of a leader, and notifies the webhooks. Its state is
 * stored in the background, so a notification never waits for a disk. Thread-safe.
 */
public final class ProblemMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProblemMonitor.class);

  /** Leaves room for statements in the metadata log. */
  private static final int COMMANDS_MAX = 20;

  private final Supplier<ClusterImage> image;
  private final Function<Command, CompletableFuture<?>> decide;
  private final Supplier<Optional<String>> isolation;
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final ProblemTracker tracker;
  private final ProblemHistory history;
  private final ProblemMeters meters;
  private final WebhookClient client = new WebhookClient();
  private final Lane requests = Lane.of("webhook", ProblemCommand.WEBHOOKS_MAX, Lane.UNLIMITED);
  private final Map<Webhook, Endpoint> endpoints = new HashMap<>();

  private List<ProblemInfo> rows = List.of();
  private List<ProblemMemo> flows;
  private CompletableFuture<Void> saving = CompletableFuture.completedFuture(null);

  private static final class Endpoint {
    final Outbox outbox;

    /** Of the latest request; null if it has succeeded or there was none. */
    String failure;

    long deliveredAtMs;

    Endpoint(Outbox outbox) {
      this.outbox = outbox;
    }
  }

  /**
   * Restores the state from the image, which must include all entries of earlier terms.
   *
   * @param isolation tells why no webhook may be called at present
   */
  public ProblemMonitor(
      Supplier<ClusterImage> image,
      Function<Command, CompletableFuture<?>> decide,
      Supplier<Optional<String>> isolation,
      MeterRegistry registry,
      MonotonicClock clock,
      WallClock wallClock) {
    this.image = image;
    this.decide = decide;
    this.isolation = isolation;
    this.clock = clock;
    this.wallClock = wallClock;
    this.tracker = new ProblemTracker(image.get().problems().memos(Problem.class), clock.nowMs());
    this.history = new ProblemHistory(image.get().problems().memos(ProblemMemo.Ended.class));
    this.meters = new ProblemMeters(registry);
  }

  /**
   * Applies a survey, and begins the requests that are due.
   *
   * @param latestFlows are stored together with the problems
   * @param serving whether a DataNode is up; pings are not sent otherwise
   * @param starting whether it is too early to know the isolation; nothing is sent then
   */
  public synchronized void update(
      Survey survey, List<ProblemMemo> latestFlows, boolean serving, boolean starting) {
    if (requests.isShutdown()) {
      return;
    }
    ProblemsImage stored = image.get().problems();
    long nowMs = clock.nowMs();
    flows = latestFlows;
    endpoints.keySet().retainAll(stored.webhooks().values());
    for (Webhook webhook : stored.webhooks().values()) {
      Endpoint endpoint = endpoint(webhook);
      if (endpoint.failure != null) {
        survey.add(webhook.subject(), new Finding(ProblemCode.WEBHOOK_FAILING, endpoint.failure));
      } else if (endpoint.deliveredAtMs == 0) {
        survey.unknown(webhook.subject(), ProblemCode.Origin.OBSERVER);
      }
    }
    tracker.update(survey, nowMs).forEach(history::add);
    rows =
        tracker.listed().stream()
            .map(
                row ->
                    ProblemConverter.info(
                        row, stored.silencedUntilMs(tracker.partsOf(row), survey.epochMs())))
            .toList();
    meters.update(rows);
    // The ping of a second copy would hide the death of the original.
    boolean alive = serving && !image.get().backups().awaitsTakeOver();
    boolean sends = !starting && isolation.get().isEmpty();
    endpoints.forEach(
        (webhook, endpoint) -> {
          endpoint.outbox.follow(
              tracker,
              problem -> stored.silencedUntilMs(problem, survey.epochMs()).isPresent(),
              nowMs,
              survey.epochMs());
          if (sends && (alive || webhook.format() != WebhookFormat.PING)) {
            endpoint
                .outbox
                .take(nowMs)
                .ifPresent(notices -> requests.execute(() -> deliver(webhook, endpoint, notices)));
          }
        });
    save();
  }

  private synchronized Endpoint endpoint(Webhook webhook) {
    return endpoints.computeIfAbsent(
        webhook,
        absent ->
            new Endpoint(
                new Outbox(
                    webhook,
                    image.get().problems().memos(ProblemMemo.Notice.class),
                    clock.nowMs())));
  }

  private void deliver(Webhook webhook, Endpoint endpoint, List<ProblemMemo.Notice> notices) {
    Optional<String> failure = client.send(webhook, bodies().of(webhook.format(), notices));
    synchronized (this) {
      if (requests.isShutdown()) {
        return;
      }
      record(webhook, endpoint, failure);
      if (failure.isPresent()) {
        endpoint.outbox.failed(clock.nowMs());
      } else {
        endpoint.outbox.delivered(notices, clock.nowMs());
        save();
      }
    }
  }

  private WebhookBodies bodies() {
    return new WebhookBodies(Subject.cluster(image.get()).name(), wallClock.nowMs());
  }

  private synchronized void record(Webhook webhook, Endpoint endpoint, Optional<String> failure) {
    failure
        .filter(cause -> !cause.equals(endpoint.failure))
        .ifPresent(cause -> LOG.warn("A request to {} failed: {}", webhook, cause));
    endpoint.failure = failure.orElse(null);
    if (failure.isEmpty()) {
      endpoint.deliveredAtMs = wallClock.nowMs();
    }
  }

  private void save() {
    if (!saving.isDone() || image.get().featureLevel() < Feature.PROBLEMS.level()) {
      return;
    }
    List<ProblemMemo> memos = new ArrayList<>(tracker.confirmed());
    endpoints.values().forEach(endpoint -> memos.addAll(endpoint.outbox.notices()));
    if (image.get().featureLevel() >= Feature.WATCHED_DEVICES.level()) {
      memos.addAll(history.entries());
    }
    memos.addAll(flows);
    saving =
        CompletableFuture.allOf(
                ProblemCommand.SaveMemos.of(memos, image.get().problems().memos()).stream()
                    .limit(COMMANDS_MAX)
                    .map(decide)
                    .toArray(CompletableFuture<?>[]::new))
            .exceptionally(
                error -> {
                  LOG.debug("The problems were not stored, which will be retried", error);
                  return null;
                });
  }

  /** Returns the rows of SHOW PROBLEMS as of the latest update. */
  public synchronized List<ProblemInfo> list() {
    return rows;
  }

  /** Returns the problems that have not ended, as of the latest update. */
  public synchronized List<Problem> present() {
    return tracker.present();
  }

  /** Returns the rows of SHOW PROBLEM HISTORY. */
  public synchronized List<ProblemInfo> history() {
    return history.entries().stream()
        .map(
            ended ->
                ProblemConverter.info(ended.problem(), OptionalLong.empty())
                    .setEndedMs(ended.endedMs()))
        .toList();
  }

  /** Returns a row of SHOW WEBHOOKS. */
  public synchronized WebhookInfo describe(Webhook webhook) {
    Endpoint endpoint = endpoint(webhook);
    return ProblemConverter.shown(webhook)
        .setPending(endpoint.outbox.pending())
        .setDeliveredAtMs(endpoint.deliveredAtMs)
        .setFailure(isolation.get().orElse(endpoint.failure));
  }

  /** Sends a test message, and waits for the answer. */
  public void verify(Webhook webhook) throws StatusException {
    Optional<String> refusal = isolation.get();
    if (refusal.isPresent()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, "Cannot call %s: %s.".formatted(webhook, refusal.get()));
    }
    Optional<String> failure = client.send(webhook, List.of(bodies().test(webhook.format())));
    record(webhook, endpoint(webhook), failure);
    if (failure.isPresent()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The test message to %s failed: %s.".formatted(webhook, failure.get()));
    }
  }

  @Override
  public synchronized void close() {
    requests.shutdownNow();
    meters.update(List.of());
  }
}
