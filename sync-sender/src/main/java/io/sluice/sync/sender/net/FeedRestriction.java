package io.sluice.sync.sender.net;

import io.sluice.common.sync.BacklogOrder;
import io.sluice.sync.sender.budget.Restriction;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.core.link.Allowance;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Turns changes of a pipe's {@link Restriction} into events for one of its feeds. Runs on the
 * feed's event loop.
 */
final class FeedRestriction {
  /**
   * Bytes in flight are already charged to the budget, so a session may last this much longer to
   * deliver them.
   */
  private static final long DRAIN_MS_MAX = 5_000;

  private final CurrentTerms terms;
  private volatile Supplier<Allowance> limit = () -> Allowance.EVERYTHING;
  private Restriction told = Restriction.NONE;
  private BacklogOrder toldOrder = BacklogOrder.IN_ORDER;
  private OptionalLong drainsUntilMs = OptionalLong.empty();

  FeedRestriction(CurrentTerms terms) {
    this.terms = terms;
  }

  /** Sets what this feed may send at most, whatever its sink allows. Any thread. */
  void limitTo(Supplier<Allowance> most) {
    limit = most;
  }

  /** Returns what applies now. Any thread. */
  Restriction current() {
    Restriction sink = terms.restriction();
    Allowance most = limit.get();
    return most == Allowance.EVERYTHING || sink.mode() == Allowance.NOTHING
        ? sink
        : new Restriction(most, sink.health());
  }

  /** Returns whether the feed knows which data may be sent now. */
  boolean isCurrent() {
    return !drains() && current().mode() == told.mode();
  }

  /** Returns whether the session ends as soon as its bytes in flight have arrived. */
  boolean drains() {
    return drainsUntilMs.isPresent();
  }

  /**
   * Returns the event that the feed has yet to handle.
   *
   * @param inFlight whether rows or chunks of a file are unacknowledged
   */
  Optional<FeedEvent> poll(boolean inFlight, long nowMs) {
    Restriction now = current();
    BacklogOrder order = terms.now().backlogOrder();
    boolean newSession = drains() || now.mode() != told.mode() || !order.equals(toldOrder);
    if (newSession && inFlight) {
      drainsUntilMs = OptionalLong.of(drainsUntilMs.orElse(nowMs + DRAIN_MS_MAX));
      if (nowMs < drainsUntilMs.getAsLong()) {
        return Optional.empty();
      }
    }
    drainsUntilMs = OptionalLong.empty();
    if (!newSession && now.equals(told)) {
      return Optional.empty();
    }
    told = now;
    toldOrder = order;
    return Optional.of(new FeedEvent.Restricted(now.mode(), newSession, now.health()));
  }

  /** Returns what the feed has been told last. */
  Allowance allowance() {
    return told.mode();
  }
}
