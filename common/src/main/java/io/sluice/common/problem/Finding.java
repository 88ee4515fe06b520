package io.sluice.common.problem;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a component knows of a problem.
 *
 * @param text for an operator. It travels to the receiver whenever it changes, so avoid counters.
 */
public record Finding(ProblemCode code, String text) {
  private static final int TEXT_CHARS_MAX = 400;
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

  /** Reads a finding of another node, whose version may have further codes. */
  public static Finding received(String code, String text) {
    return ProblemCode.named(code)
        .map(known -> new Finding(known, text))
        .orElseGet(() -> new Finding(ProblemCode.OTHER, code + ": " + text))
        .sanitized();
  }

  /** Returns the first finding of each code and part, in order. */
  public static List<Finding> distinct(Stream<Finding> findings) {
    Map<String, Finding> first = new LinkedHashMap<>();
    findings.forEachOrdered(finding -> first.putIfAbsent(finding.code + finding.part(), finding));
    return List.copyOf(first.values());
  }

  /**
   * Returns what distinguishes findings of a code that {@linkplain ProblemCode#hasParts has parts}.
   */
  public String part() {
    return code.hasParts() ? Integer.toHexString(text.hashCode()) : "";
  }

  /** Returns this finding with a text of one line and of limited length. */
  public Finding sanitized() {
    return sanitized(TEXT_CHARS_MAX);
  }

  public Finding sanitized(int charsMax) {
    String shortened = text.length() <= charsMax ? text : text.substring(0, charsMax - 3) + "...";
    return new Finding(code, CONTROL.matcher(shortened).replaceAll("?"));
  }

  /** Returns the text for a Cause column, if these columns show the code. */
  public Optional<String> asCause() {
    return switch (code.inCause()) {
      case NONE -> Optional.empty();
      case PLAIN -> Optional.of(text);
      case LABELLED -> Optional.of(code + ": " + text);
    };
  }
}
