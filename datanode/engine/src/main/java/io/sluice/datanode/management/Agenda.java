package io.sluice.datanode.management;

import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.manage.AnswerTable;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.time.RetryDelay;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Decides which of a pipe's directives to carry out next. Reads no clock. Not thread-safe. */
final class Agenda {
  /** An attempt to reach a new address costs a TLS handshake on a link that may be metered. */
  static final RetryDelay RETRY = new RetryDelay(5_000, 600_000);

  static final int REQUEST_ATTEMPTS_MAX = 5;

  private final Map<Directive, Retry> retries = new HashMap<>();
  private final Map<Directive, Frame.Inspected> answers = new HashMap<>();
  private UUID receiver;
  private List<Directive> directives;
  private Outcomes outcomes;

  private record Retry(int failures, long dueAtMs) {}

  Agenda(UUID receiver, List<Directive> directives, Outcomes outcomes) {
    this.receiver = receiver;
    this.directives = List.copyOf(directives);
    this.outcomes = outcomes;
  }

  /** Takes a receiver's open directives. */
  void replace(UUID from, List<Directive> open) {
    if (!from.equals(receiver)) {
      // The IDs of two clusters cannot be compared.
      outcomes = Outcomes.NONE;
    }
    receiver = from;
    directives = List.copyOf(open);
    retries.keySet().retainAll(directives);
    answers.keySet().retainAll(directives);
  }

  /**
   * Returns the next setting, with those that succeed or fail together with it. The address comes
   * last, because a move interrupts the connections.
   */
  List<Directive.Setting> nextSettings(long nowMs) {
    List<Directive.Setting> open = open(Directive.Setting.class).toList();
    Optional<Directive.Setting> single =
        open.stream().filter(setting -> !setting.isAddress() && isDue(setting, nowMs)).findFirst();
    if (single.isPresent()) {
      List<Directive.Setting> statement =
          open.stream()
              .filter(setting -> setting.id() == single.get().id() && !setting.isAddress())
              .toList();
      return statement.stream().anyMatch(Directive::isDocument) ? statement : List.of(single.get());
    }
    List<Directive.Setting> address = open.stream().filter(Directive.Setting::isAddress).toList();
    return address.stream().anyMatch(part -> isDue(part, nowMs)) ? address : List.of();
  }

  /** Returns the oldest open request, once the settings that are due have been tried. */
  Optional<Directive.Request> nextRequest(long nowMs) {
    return open(Directive.Request.class)
        .findFirst()
        .filter(request -> isDue(request, nowMs) && nextSettings(nowMs).isEmpty());
  }

  /** Returns whether the receiver still wants a directive. */
  boolean wants(Directive directive) {
    return directives.contains(directive);
  }

  void record(Outcome outcome) {
    outcomes = outcomes.with(outcome);
  }

  /** Keeps an answer until the receiver no longer lists its request. */
  void answer(Directive request, AnswerTable table) {
    if (wants(request)) {
      answers.put(request, new Frame.Inspected(request.id(), table.encode()));
    }
  }

  List<Frame.Inspected> answers() {
    return List.copyOf(answers.values());
  }

  /**
   * Records that no value of a kind is in force, so that the receiver's latest one is open again.
   */
  void notInForce(ManagedKind kind) {
    outcomes = outcomes.undone(kind.key());
  }

  /**
   * Records a failed attempt. A setting is tried again as long as the receiver wants it. A request
   * is tried again only a few times, and only if the link was the cause.
   */
  void failed(Directive directive, String cause, boolean linkLost, long nowMs) {
    int failures = retries.containsKey(directive) ? retries.get(directive).failures() + 1 : 1;
    long delayMs = RETRY.afterFailures(failures);
    retries.put(directive, new Retry(failures, nowMs + delayMs));
    boolean continues =
        directive instanceof Directive.Request && linkLost && failures < REQUEST_ATTEMPTS_MAX;
    record(Outcome.of(directive, continues ? Outcome.State.RUNNING : Outcome.State.FAILED, cause));
  }

  /** Makes the failed directives due, because their cause may have been removed. */
  void retryNow() {
    retries.replaceAll((directive, retry) -> new Retry(retry.failures(), Long.MIN_VALUE));
  }

  private <T extends Directive> Stream<T> open(Class<T> kind) {
    return directives.stream().filter(outcomes::isOpen).filter(kind::isInstance).map(kind::cast);
  }

  private boolean isDue(Directive directive, long nowMs) {
    return !retries.containsKey(directive) || nowMs >= retries.get(directive).dueAtMs();
  }

  UUID receiver() {
    return receiver;
  }

  /** Returns the settings. Requests are not stored, because they need the receiver anyway. */
  List<Directive> settings() {
    return directives.stream().filter(Directive.Setting.class::isInstance).toList();
  }

  Outcomes outcomes() {
    return outcomes;
  }
}
