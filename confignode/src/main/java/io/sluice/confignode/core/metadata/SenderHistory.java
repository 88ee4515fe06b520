package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the cluster remembers of a sender besides its row in {@link Sender}.
 *
 * @param status empty until the sender has reported one
 * @param outages the latest ones, newest first
 */
public record SenderHistory(Optional<SenderStatus> status, List<Outage> outages) {
  public static final SenderHistory NONE = new SenderHistory(Optional.empty(), List.of());
  public static final int OUTAGES_MAX = 20;

  /**
   * A period in which a sender was SILENT or REFUSED, in epoch milliseconds.
   *
   * @param endedMs 0 while it lasts
   */
  public record Outage(Sender.State state, String cause, long beganMs, long endedMs) {}

  public SenderHistory {
    outages = List.copyOf(outages.subList(0, Math.min(outages.size(), OUTAGES_MAX)));
  }

  /** Returns the outcomes that the sender has reported. */
  public Outcomes outcomes() {
    return status.map(SenderStatus::outcomes).orElse(Outcomes.NONE);
  }

  /** Returns whether the sender has reported that it carries out directives. */
  public boolean isManaged() {
    return status.filter(SenderStatus::isManaged).isPresent();
  }

  /** Returns the kind that a directive needs and that the sender does not allow. */
  public Optional<ManagedKind> lacks(Directive directive) {
    return directive.needs().filter(kind -> status.isEmpty() || !status.get().allows(directive));
  }

  /**
   * Returns the history after the sender has reported a status; see {@link Outcomes#remembering}.
   */
  public SenderHistory with(SenderStatus reported, long lastId) {
    return new SenderHistory(
        Optional.of(reported.with(reported.outcomes().remembering(outcomes(), lastId))), outages);
  }

  /** Begins or ends an outage if the sender's state has changed. */
  public SenderHistory observing(Sender sender, long nowMs) {
    boolean out = sender.state().isOutage() && sender.status() != Pipe.Status.DROP;
    Outage open = outages.isEmpty() || outages.get(0).endedMs() != 0 ? null : outages.get(0);
    if (open == null ? !out : out && open.state() == sender.state()) {
      return this;
    }
    List<Outage> changed = new ArrayList<>(outages);
    if (open != null) {
      changed.set(0, new Outage(open.state(), open.cause(), open.beganMs(), nowMs));
    }
    if (out) {
      // Silence is noticed only after a time-out, but it began with the last contact.
      long previousEndMs = changed.isEmpty() ? 0 : changed.get(0).endedMs();
      long beganMs =
          sender.state() == Sender.State.SILENT
              ? Math.max(sender.activity().lastContactMs(), previousEndMs)
              : nowMs;
      changed.add(0, new Outage(sender.state(), sender.cause(), beganMs, 0));
    }
    return new SenderHistory(status, changed);
  }
}
