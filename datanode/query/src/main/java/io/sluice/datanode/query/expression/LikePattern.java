package io.sluice.datanode.query.expression;

import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The pattern of LIKE: {@code %} matches any text, {@code _} one character, and a backslash makes
 * the next character literal. Matching takes at most the product of the two lengths.
 */
final class LikePattern implements Predicate<String> {
  private static final int ANY_TEXT = -1;
  private static final int ANY_CHARACTER = -2;

  /** Code points and wildcards. */
  private final int[] parts;

  LikePattern(String pattern) {
    int[] given = pattern.codePoints().toArray();
    IntStream.Builder parsed = IntStream.builder();
    for (int i = 0; i < given.length; i++) {
      if (given[i] == '\\' && i + 1 < given.length) {
        parsed.add(given[++i]);
      } else if (given[i] == '%') {
        parsed.add(ANY_TEXT);
      } else {
        parsed.add(given[i] == '_' ? ANY_CHARACTER : given[i]);
      }
    }
    parts = parsed.build().toArray();
  }

  @Override
  public boolean test(String text) {
    int part = 0;
    int at = 0;
    // After a mismatch, only the last % has to match more text.
    int retryPart = -1;
    int retryAt = 0;
    while (at < text.length()) {
      int character = text.codePointAt(at);
      if (part < parts.length && parts[part] == ANY_TEXT) {
        retryPart = ++part;
        retryAt = at;
      } else if (part < parts.length
          && (parts[part] == ANY_CHARACTER || parts[part] == character)) {
        part++;
        at += Character.charCount(character);
      } else if (retryPart >= 0) {
        retryAt += Character.charCount(text.codePointAt(retryAt));
        at = retryAt;
        part = retryPart;
      } else {
        return false;
      }
    }
    while (part < parts.length && parts[part] == ANY_TEXT) {
      part++;
    }
    return part == parts.length;
  }
}
