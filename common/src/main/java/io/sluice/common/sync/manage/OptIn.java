package io.sluice.common.sync.manage;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what the receiver of one sink may do at the sender. The sender's DataNodes and
 * ConfigNodes and the receiver's dry run all use this rule.
 *
 * @param sent the selections of the sink's pipes
 */
public record OptIn(ManagedSelection selection, Set<ManagedKind> kinds, List<PipeSelection> sent) {
  /** Returns the opt-in of a sink, if it has a managed selection. */
  public static Optional<OptIn> of(LinkAttributes sink, List<PipeSelection> sent) {
    return ManagedSelection.of(sink)
        .map(
            selection ->
                new OptIn(
                    selection, ManagedKind.listedIn(sink.get(SinkAttribute.MANAGED_KINDS)), sent));
  }

  /** Returns why a directive that concerns these series is not allowed. */
  public Optional<String> obstacle(Directive directive, List<PathPattern> paths) {
    ManagedKind kind = directive.needs().orElse(null);
    if (kind != null && !kinds.contains(kind)) {
      return Optional.of(kind.notAllowed());
    }
    if (kind == ManagedKind.TTL && sent.isEmpty()) {
      return Optional.of("The sink has no pipe.");
    }
    if (directive instanceof Directive.Setting setting && setting.freesDelivered()) {
      return sentOutside("Set free_delivered at the sender.");
    } else if (kind == ManagedKind.START_PIPE) {
      return sentOutside("Narrow its selection with ALTER SENDERS, or start it at the sender.");
    }
    for (PathPattern path : paths) {
      if (selection.lacksQuotedNamesOf(path)) {
        if (directive instanceof Directive.Setting setting
            && setting.attribute().equals(Directive.Setting.SELECTION)) {
          // The ConfigNodes give the pipe only the part within the limit.
          continue;
        }
        return Optional.of(
            "%s also matches names in backquotes, which the sender's managed_selection '%s' omits because it was set before version 0.7.0. Set that attribute again at the sender."
                .formatted(path, selection));
      }
      if (!selection.includes(path)) {
        return Optional.of(
            "%s is outside the sender's managed_selection '%s'. %sAsk for less, or widen that attribute at the sender."
                .formatted(
                    path,
                    selection,
                    kind == ManagedKind.MQTT_RULES
                        ? "A rule needs its own path, and the path that its topics have without it. "
                        : ""));
      }
      if (kind == ManagedKind.TTL && !kinds.contains(ManagedKind.TTL_UNSELECTED) && !isSent(path)) {
        return Optional.of(
            "The pipe does not select all points of %s, so a TTL would delete their only copy. Select them, or add ttl_unselected to managed_kinds at the sender."
                .formatted(path));
      }
    }
    return Optional.empty();
  }

  private Optional<String> sentOutside(String remedy) {
    return sent.stream()
        .flatMap(pipe -> selection.firstOutside(pipe).stream())
        .findFirst()
        .map(
            path ->
                "The pipe sends %s, which is outside the sender's managed_selection '%s'. %s"
                    .formatted(path, selection, remedy));
  }

  private boolean isSent(PathPattern path) {
    return sent.stream()
        .filter(pipe -> pipe.times().equals(TimeRange.ALL))
        .flatMap(pipe -> pipe.patterns().stream())
        .anyMatch(selected -> selected.includes(path));
  }
}
