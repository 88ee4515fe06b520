package io.sluice.confignode.senders;

import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderManagement;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderHistory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One sender's directives compared with its reports, at one moment.
 *
 * @param directives oldest first
 */
record ManagedSender(
    Sender sender,
    SenderHistory history,
    List<Directive> directives,
    long nowMs,
    TimePrecision precision) {
  /** A request must not surprise the operator long afterwards. */
  private static final long REQUEST_DAYS = 30;

  private static final String EXPIRED =
      "The sender has not completed the request within " + REQUEST_DAYS + " days.";

  /** Fewer than the outcomes that a sender keeps, and few enough for one frame. */
  private static final int REQUESTS_SENT_MAX = 5;

  private static final Pattern BEFORE_0_6 = Pattern.compile("0\\.[1-5]\\..*");
  private static final Pattern BEFORE_0_7 = Pattern.compile("0\\.[1-6]\\..*");

  /** Returns the directives that the sender is to be told. */
  List<Directive> toSend() {
    List<Directive> open = open().filter(directive -> obstacle(directive).isEmpty()).toList();
    return Stream.concat(
            open.stream().filter(Directive.Setting.class::isInstance),
            open.stream().filter(Directive.Request.class::isInstance).limit(REQUESTS_SENT_MAX))
        .toList();
  }

  private Stream<Directive> open() {
    return directives.stream()
        .filter(directive -> history.outcomes().isOpen(directive) && !isExpired(directive));
  }

  /** Returns what keeps the sender from carrying out the statement of an open directive. */
  private Optional<String> obstacle(Directive directive) {
    List<Directive> statement =
        directives.stream().filter(other -> other.id() == directive.id()).toList();
    if (statement.stream().anyMatch(one -> one.feature() == Feature.QUERY_DIALECT)
        && BEFORE_0_7.matcher(sender.peer().version()).matches()) {
      return Optional.of(
          "The sender is older than Sluice 0.7.0, and would give the queries another meaning. Upgrade it, or give each query HOLD or RAW and use only the syntax of its version.");
    }
    if (directive.feature().level() > Feature.MANAGED_KINDS.level()
        && BEFORE_0_6.matcher(sender.peer().version()).matches()) {
      return Optional.of(
          directive.feature() == Feature.RANGED_COMPARISONS
              ? "The sender is older than Sluice 0.6.0 and would ignore the time range. Upgrade it, or run STOP SENDER REQUEST and omit WHERE."
              : "The sender is older than Sluice 0.6.0. Upgrade it, or withdraw the statement.");
    }
    return statement.stream()
        .flatMap(other -> history.lacks(other).stream())
        .map(ManagedKind::notAllowed)
        .findFirst();
  }

  private boolean isExpired(Directive directive) {
    return directive instanceof Directive.Request
        && nowMs - directive.id() > TimeUnit.DAYS.toMillis(REQUEST_DAYS);
  }

  /** Returns the columns of SHOW SENDERS. */
  SenderManagement columns() {
    var columns =
        new SenderManagement(
            history.status().map(SenderStatus::managedSelection).orElse(""),
            history.status().stream()
                .flatMap(status -> status.settings().entrySet().stream())
                .map(setting -> Directive.Setting.text(setting.getKey(), setting.getValue()))
                .collect(Collectors.joining(",")),
            open()
                .filter(directive -> problem(directive).isEmpty())
                .map(directive -> directive.text(precision))
                .collect(Collectors.joining(",")),
            failures());
    history.status().ifPresent(status -> columns.setFreeDiskBytes(status.freeDiskBytes()));
    history
        .status()
        .map(SenderStatus::certificateExpiresAtMs)
        .filter(atMs -> atMs != 0)
        .ifPresent(columns::setCertificateExpiresAtMs);
    history
        .status()
        .ifPresent(status -> status.historyFromMs().ifPresent(columns::setHistoryFromMs));
    return columns;
  }

  /**
   * Lists the failed settings, and the latest request of each opt-in if it has failed or found
   * differences.
   */
  String failures() {
    if (!history.isManaged()) {
      return open().anyMatch(one -> !one.isInspection()) ? whyNotManaged() : "";
    }
    Map<Optional<ManagedKind>, Directive> latestRequests =
        directives.stream()
            .filter(one -> one instanceof Directive.Request && !one.isInspection())
            .collect(Collectors.toMap(Directive::needs, one -> one, (a, b) -> b));
    Map<String, List<String>> byCause = new LinkedHashMap<>();
    for (Directive directive : directives) {
      if (directive instanceof Directive.Setting || latestRequests.containsValue(directive)) {
        problem(directive)
            .ifPresent(
                cause ->
                    byCause
                        .computeIfAbsent(cause, absent -> new ArrayList<>())
                        .add(directive.text(precision)));
      }
    }
    return byCause.entrySet().stream()
        .map(failure -> String.join(",", failure.getValue()) + ": " + failure.getKey())
        .collect(Collectors.joining("; "));
  }

  private Optional<String> problem(Directive directive) {
    if (history.outcomes().isOpen(directive) && isExpired(directive)) {
      return Optional.of(EXPIRED);
    }
    if (history.outcomes().isOpen(directive) && obstacle(directive).isPresent()) {
      return obstacle(directive);
    }
    return history
        .outcomes()
        .of(directive)
        .filter(
            outcome ->
                outcome.state() == Outcome.State.FAILED
                    || outcome.state() == Outcome.State.DIFFERENT)
        .map(Outcome::message);
  }

  private String whyNotManaged() {
    return history.status().isPresent()
        ? "The sender has not opted in. Set the attribute managed_selection of its sink."
        : "The sender has not reported its settings yet, or it is older than Sluice 0.4.0.";
  }

  /** Returns the requests, except those whose outcome has been displaced by later ones. */
  Stream<SenderEvent> requests() {
    return directives.stream()
        .filter(Directive.Request.class::isInstance)
        .flatMap(request -> event(request).stream());
  }

  private Optional<SenderEvent> event(Directive request) {
    Optional<Outcome> outcome = history.outcomes().of(request);
    SenderEvent event;
    if (!history.outcomes().isOpen(request) && outcome.isEmpty()) {
      return Optional.empty();
    } else if (history.outcomes().isOpen(request) && isExpired(request)) {
      event = event(request.id(), Outcome.State.FAILED.name(), EXPIRED);
    } else if (outcome.isPresent()) {
      event = event(request.id(), outcome.get().state().name(), outcome.get().message());
    } else {
      event =
          event(
              request.id(),
              "PENDING",
              history.isManaged() ? problem(request).orElse("") : whyNotManaged());
    }
    return Optional.of(event.setRequest(request.text(precision)).setUser(request.user()));
  }

  private SenderEvent event(long beganMs, String state, String text) {
    return new SenderEvent(SenderConverter.pipe(sender), beganMs, state, text);
  }

  /**
   * Returns the sender's state with its latest status, or with the reason why it is not managed.
   */
  SenderEvent status() {
    SenderEvent event = event(0, sender.state().name(), history.isManaged() ? "" : whyNotManaged());
    history
        .status()
        .filter(SenderStatus::isManaged)
        .ifPresent(
            status -> event.setContent(Fields.encode(out -> ManagementBytes.write(out, status))));
    return event;
  }

  Stream<SenderEvent> outages() {
    return history.outages().stream()
        .map(
            outage -> {
              SenderEvent event = event(outage.beganMs(), outage.state().name(), outage.cause());
              return outage.endedMs() == 0 ? event : event.setEndedMs(outage.endedMs());
            });
  }
}
