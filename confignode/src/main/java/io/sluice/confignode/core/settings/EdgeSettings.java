package io.sluice.confignode.core.settings;

import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the settings that are stored for one sender with those that it runs. */
public final class EdgeSettings {
  private final DirectiveIndex index;
  private final Edge edge;

  /** Newest first. */
  private final List<StoredDirective> stored;

  /** How the value of an attribute relates to the stored settings. */
  public enum State {
    /** The sender runs the stored setting. */
    CURRENT,
    PENDING,
    FAILED,
    /** It runs a version that is no longer stored for it, and will keep it. */
    KEPT,
    /** No statement has given it this value. */
    OWN,
    /** The receiver does not know the value. */
    UNKNOWN
  }

  public EdgeSettings(DirectiveIndex index, Edge edge) {
    this.index = index;
    this.edge = edge;
    this.stored = index.storedFor(edge);
  }

  /** Returns the newest stored setting of each attribute, oldest first. */
  public List<StoredDirective> wanted() {
    Set<String> seen = new HashSet<>(Set.of(""));
    List<StoredDirective> found = new ArrayList<>();
    for (StoredDirective one : stored) {
      if (seen.add(one.attribute())) {
        found.add(one);
      }
    }
    Collections.reverse(found);
    return found;
  }

  public Optional<StoredDirective> wanted(String attribute) {
    return stored.stream().filter(one -> one.attribute().equals(attribute)).findFirst();
  }

  /**
   * Returns the settings to send, and the requests since the sender's first contact, oldest first.
   */
  public List<Directive> directives() {
    Stream<Directive> requests =
        stored.stream()
            .map(StoredDirective::directive)
            .filter(one -> one instanceof Directive.Request && one.id() >= edge.firstContactMs());
    return Stream.concat(wanted().stream().map(this::toSend).filter(one -> !isMoot(one)), requests)
        .sorted(Comparator.comparingLong(Directive::id))
        .toList();
  }

  /**
   * A sender ignores a setting that is older than one that it has tried. If that one has failed and
   * was withdrawn, a sender that has missed the older one gets it under the ID of the failed one.
   */
  private Directive.Setting toSend(StoredDirective wanted) {
    Directive.Setting setting = wanted.setting();
    return edge.outcomes()
        .latestOf(setting.attribute())
        .filter(tried -> tried.state() == Outcome.State.FAILED && tried.id() > setting.id())
        .filter(tried -> index.past().versions().containsKey(tried.id()))
        .filter(tried -> hasMissed(setting))
        .map(tried -> setting.withId(tried.id()))
        .orElse(setting);
  }

  /**
   * A value of the sender's own is no evidence, because it may have been set after the setting was
   * applied.
   */
  private boolean hasMissed(Directive.Setting setting) {
    String attribute = setting.attribute();
    return !edge.has(setting)
        && running(attribute)
            .map(one -> one.directive().id() < setting.id())
            .orElseGet(
                () ->
                    setting.isDocument()
                        && edge.valueOf(attribute).filter(String::isEmpty).isPresent());
  }

  /**
   * A sender need not apply a value that it already has, if it does not accept that value from the
   * receiver.
   */
  private boolean isMoot(Directive.Setting setting) {
    boolean forbidden = edge.status().filter(status -> status.allows(setting)).isEmpty();
    boolean failed =
        edge.outcomes().of(setting).filter(one -> one.state() == Outcome.State.FAILED).isPresent();
    return setting.isDocument()
        ? setting.value().isEmpty() && (forbidden || (failed && edge.has(setting)))
        : (forbidden || failed) && edge.has(setting);
  }

  /** Returns the stored or former setting that has given an attribute its present value. */
  public Optional<StoredDirective> running(String attribute) {
    return wanted(attribute)
        .filter(
            one -> (isApplied(one.directive()) || isMoot(one.setting())) && edge.has(one.setting()))
        .or(() -> newestWithValue(attribute, this::isApplied))
        // A sender that has lost its outcomes can have a document only from a statement.
        .or(
            () ->
                hasDocument(attribute)
                    ? newestWithValue(attribute, any -> true)
                    : Optional.empty());
  }

  private Optional<StoredDirective> newestWithValue(
      String attribute, Predicate<Directive> condition) {
    return edge.valueOf(attribute)
        .flatMap(value -> index.newestWith(edge, attribute, value, condition));
  }

  private boolean isApplied(Directive setting) {
    return !edge.outcomes().isOpen(setting);
  }

  private boolean hasDocument(String attribute) {
    return ManagedKind.ofSetting(attribute).isPresent()
        && edge.valueOf(attribute).filter(value -> !value.isEmpty()).isPresent();
  }

  /**
   * Returns the whole present value of an attribute, if it is known. A status has only the start of
   * a long one.
   */
  public Optional<String> value(String attribute) {
    return running(attribute)
        .map(one -> one.setting().value())
        .or(
            () ->
                edge.valueOf(attribute)
                    .filter(
                        value ->
                            !hasDocument(attribute) && value.length() < Directive.VALUE_CHARS_MAX));
  }

  public State state(String attribute) {
    Optional<StoredDirective> wanted = wanted(attribute);
    Optional<Directive.Setting> open =
        wanted.map(this::toSend).filter(one -> edge.outcomes().isOpen(one) && !isMoot(one));
    if (open.isPresent()) {
      return open.flatMap(edge.outcomes()::of).isPresent() ? State.FAILED : State.PENDING;
    }

    Optional<StoredDirective> running = running(attribute);
    if (running.isPresent()) {
      return running.equals(wanted) ? State.CURRENT : State.KEPT;
    }
    return value(attribute).isPresent() ? State.OWN : State.UNKNOWN;
  }

  /**
   * Returns whether no stored setting explains the value of an attribute, or is about to change it.
   */
  boolean deviates(String attribute) {
    State state = state(attribute);
    return state == State.KEPT || state == State.OWN || state == State.UNKNOWN;
  }

  /**
   * Lists the documents that the replaced sender {@code predecessor} ran, and that no stored
   * setting gives to this one.
   */
  public List<String> missing(Edge predecessor) {
    var earlier = new EdgeSettings(index, predecessor);
    List<String> missing = new ArrayList<>();
    for (ManagedKind kind : ManagedKind.SETTINGS) {
      String attribute = kind.key();
      long hadId = predecessor.outcomes().latestOf(attribute).map(Outcome::id).orElse(0L);
      boolean decidedSince =
          edge.outcomes().latestOf(attribute).filter(tried -> tried.id() > hadId).isPresent()
              || wanted(attribute)
                  .filter(
                      one -> !earlier.isApplied(one.directive()) || predecessor.has(one.setting()))
                  .isPresent();
      if (earlier.hasDocument(attribute)
          && !decidedSince
          && edge.valueOf(attribute)
              .filter(value -> !value.equals(predecessor.valueOf(attribute).orElseThrow()))
              .isPresent()) {
        missing.add(
            attribute
                + earlier
                    .running(attribute)
                    .map(one -> " of version " + index.past().numberOf(one.directive()))
                    .orElse(""));
      }
    }
    return missing;
  }
}
