package io.sluice.sync.sender.core;

/**
 * What SHOW PIPES says.
 *
 * @param cause empty when NORMAL
 */
public record Health(Level level, String cause) {
  public static final Health NORMAL = new Health(Level.NORMAL, "");

  /** By rising severity. */
  public enum Level {
    NORMAL,
    WARN,
    ERROR
  }

  /** The more severe of two. */
  public Health worse(Health other) {
    return other.level.compareTo(level) > 0 ? other : this;
  }

  /** Returns the more severe level with both causes, this one's first. */
  public Health and(Health other) {
    if (level == Level.NORMAL || other.level == Level.NORMAL) {
      return worse(other);
    }
    return new Health(worse(other).level, cause + "; " + other.cause);
  }
}
