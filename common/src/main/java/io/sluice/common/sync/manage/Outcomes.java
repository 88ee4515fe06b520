package io.sluice.common.sync.manage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The outcome of the latest setting of each attribute, and those of the latest requests. Sender and
 * receiver both use it to decide which directives are open.
 *
 * @param all newest first
 */
public record Outcomes(List<Outcome> all) {
  public static final Outcomes NONE = new Outcomes(List.of());
  public static final int REQUESTS_MAX = 10;

  /** Sorts the outcomes and keeps the newest. Of two for one directive, the first is kept. */
  public Outcomes {
    Set<String> attributes = new HashSet<>();
    Set<Long> requests = new HashSet<>();
    Map<String, Integer> counts = new HashMap<>();
    List<Outcome> kept = new ArrayList<>();
    Comparator<Outcome> newestFirst =
        Comparator.comparingLong(Outcome::id).reversed().thenComparing(Outcome::attribute);
    for (Outcome outcome : all.stream().sorted(newestFirst).toList()) {
      if (outcome.isRequest()
          ? requests.add(outcome.id())
              && counts.merge(outcome.attribute(), 1, Integer::sum) <= REQUESTS_MAX
          : attributes.size() < SenderStatus.SETTINGS_MAX && attributes.add(outcome.attribute())) {
        kept.add(outcome);
      }
    }
    all = List.copyOf(kept);
  }

  /** Adds an outcome, which replaces an earlier one of its directive. */
  public Outcomes with(Outcome outcome) {
    return new Outcomes(Stream.concat(Stream.of(outcome), all.stream()).toList());
  }

  /**
   * Adds the ended requests that a sender had reported before. A sender that was restored has
   * forgotten them, and must not run them again.
   *
   * @param lastId the highest ID that the receiver has stored
   */
  public Outcomes remembering(Outcomes earlier, long lastId) {
    Stream<Outcome> ended =
        earlier.all.stream()
            .filter(one -> one.isRequest() && one.id() <= lastId)
            .filter(one -> one.state() != Outcome.State.RUNNING);
    return new Outcomes(Stream.concat(ended, all.stream()).toList());
  }

  /**
   * Returns those that a sender stores. A restart loses answers, so it repeats open inspections.
   */
  public Outcomes durable() {
    return new Outcomes(
        all.stream().filter(one -> !one.attribute().equals(Outcome.INSPECTION)).toList());
  }

  /** Forgets that an attribute was applied, which makes its setting open again. */
  public Outcomes undone(String attribute) {
    return new Outcomes(
        all.stream()
            .filter(one -> !one.attribute().equals(attribute) || one.state() != Outcome.State.DONE)
            .toList());
  }

  /** Returns the outcome of the latest setting of an attribute. */
  public Optional<Outcome> latestOf(String attribute) {
    return all.stream().filter(outcome -> outcome.attribute().equals(attribute)).findFirst();
  }

  /** Returns the outcome of exactly this directive. */
  public Optional<Outcome> of(Directive directive) {
    return latestOf(directive).filter(outcome -> outcome.id() == directive.id());
  }

  /**
   * Returns whether the sender has yet to carry out a directive. A failed setting stays open, and a
   * failed request does not. A setting that is older than the applied one is not open, so restoring
   * the receiver does not undo changes.
   */
  public boolean isOpen(Directive directive) {
    Optional<Outcome> latest = latestOf(directive);
    if (directive instanceof Directive.Setting) {
      return latest.isEmpty()
          || latest.get().id() < directive.id()
          || (latest.get().id() == directive.id() && latest.get().state() != Outcome.State.DONE);
    }
    if (latest.isPresent()) {
      return latest.get().state() == Outcome.State.RUNNING;
    }
    long later =
        all.stream()
            .filter(
                one ->
                    one.attribute().equals(Outcome.attributeOf(directive))
                        && one.id() > directive.id())
            .count();
    return later < REQUESTS_MAX;
  }

  private Optional<Outcome> latestOf(Directive directive) {
    return directive instanceof Directive.Setting setting
        ? latestOf(setting.attribute())
        : all.stream()
            .filter(outcome -> outcome.isRequest() && outcome.id() == directive.id())
            .findFirst();
  }
}
