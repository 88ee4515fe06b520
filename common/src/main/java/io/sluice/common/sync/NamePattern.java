package io.sluice.common.sync;

/** A pattern for the names of senders, in which {@code *} matches any characters. */
public record NamePattern(String text) {
  /** Returns whether the pattern can match several names. */
  public boolean hasWildcard() {
    return text.contains("*");
  }

  /** Returns whether the pattern matches the whole name. */
  public boolean matches(String name) {
    String[] parts = text.split("\\*", -1);
    if (parts.length == 1) {
      return name.equals(text);
    }
    if (!name.startsWith(parts[0])) {
      return false;
    }
    int from = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = name.indexOf(parts[i], from);
      if (found < 0) {
        return false;
      }
      from = found + parts[i].length();
    }
    return name.substring(from).endsWith(parts[parts.length - 1]);
  }
}
