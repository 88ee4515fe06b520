package io.sluice.common.sync;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.path.StoredPatterns;
import java.util.List;
import java.util.Optional;

/** The series that a sink's receiver may ask for. A sink without one is not managed (ADR 80). */
public record ManagedSelection(List<PathPattern> patterns) {
  private static final int PATTERNS_MAX = 100;

  public ManagedSelection {
    patterns = List.copyOf(patterns);
  }

  /**
   * Returns the value of the attribute {@code managed_selection}, if the sink has it.
   *
   * @throws IllegalArgumentException with a message that names the attribute, if it is invalid
   */
  public static Optional<ManagedSelection> of(LinkAttributes attributes) {
    return LinkPolicy.parse(attributes, SinkAttribute.MANAGED_SELECTION, ManagedSelection::read);
  }

  /** Reads the attribute as it is stored. */
  public static ManagedSelection read(String stored) {
    return new ManagedSelection(StoredPatterns.interpret(parsePatterns(stored)));
  }

  /** Reads a list of patterns like {@link #parsePatterns}. */
  public static ManagedSelection parse(String text) {
    return new ManagedSelection(parsePatterns(text));
  }

  /**
   * Parses the value of the setting {@code selection}.
   *
   * @throws IllegalArgumentException with the reason, if it is invalid
   */
  public static List<PathPattern> parsePatterns(String text) {
    return LinkPolicy.parsePatterns(text, PATTERNS_MAX);
  }

  /** Returns the first pattern of a selection that no single allowed pattern includes. */
  public Optional<PathPattern> firstOutside(PipeSelection selection) {
    return selection.patterns().stream().filter(wanted -> !includes(wanted)).findFirst();
  }

  /** Returns whether one allowed pattern includes all that {@code wanted} matches. */
  public boolean includes(PathPattern wanted) {
    return patterns.contains(wanted)
        || patterns.stream().anyMatch(allowed -> allowed.includes(wanted));
  }

  /**
   * Returns whether a pattern is outside only because this selection is from a version before
   * 0.7.0, and skips names in back-quotes.
   */
  public boolean lacksQuotedNamesOf(PathPattern wanted) {
    return !includes(wanted) && includes(wanted.skippingQuoted());
  }

  @Override
  public String toString() {
    return PatternList.join(patterns);
  }
}
