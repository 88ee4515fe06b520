package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.NamePattern;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The senders that a statement names.
 *
 * @param senders a pattern for names, or a cluster ID
 * @param pipe the name of a pipe; empty for all
 * @param knownAtMs excludes the senders whose first contact is later
 */
public record SenderScope(String senders, String pipe, long knownAtMs) {
  private static final long ANY_TIME = Long.MAX_VALUE;

  /** Puts a cluster ID into lower case. */
  public SenderScope {
    senders = isClusterId(senders) ? senders.toLowerCase(Locale.ROOT) : senders;
  }

  public SenderScope(String senders, String pipe) {
    this(senders, pipe, ANY_TIME);
  }

  public boolean excludesLaterSenders() {
    return knownAtMs != ANY_TIME;
  }

  public SenderScope withLaterSenders() {
    return new SenderScope(senders, pipe);
  }

  /** Returns the part of this scope that is known at a time. */
  public SenderScope knownAt(long timeMs) {
    return new SenderScope(senders, pipe, Math.min(knownAtMs, timeMs));
  }

  public boolean isPattern() {
    return new NamePattern(senders).hasWildcard();
  }

  public boolean isClusterId() {
    return isClusterId(senders);
  }

  private static boolean isClusterId(String text) {
    return text.length() == 36
        && IntStream.range(0, text.length())
            .allMatch(
                at ->
                    (at == 8 || at == 13 || at == 18 || at == 23)
                        ? text.charAt(at) == '-'
                        : "0123456789abcdefABCDEF".indexOf(text.charAt(at)) >= 0);
  }

  /**
   * Returns whether the scope names this pipe of a sender, whenever that has appeared. A waiting
   * copy must be named, so that no statement for the original or the fleet confirms it.
   */
  public boolean includes(Sender.Profile sender) {
    return ((pipe.isEmpty() && !sender.isWaitingCopy()) || pipe.equals(sender.pipe()))
        && (new NamePattern(senders).matches(sender.clusterName())
            || senders.equals(sender.clusterId().toString()));
  }

  /** Returns whether the scope includes all that another one can ever include. */
  public boolean includes(SenderScope other) {
    boolean byName = !isClusterId(other.senders) || senders.equals("*");
    return knownAtMs >= other.knownAtMs
        && (pipe.isEmpty() || pipe.equals(other.pipe))
        && (senders.equals(other.senders)
            || (byName && new NamePattern(senders).matches(other.senders)));
  }

  @Override
  public String toString() {
    return "'" + senders + "'" + (pipe.isEmpty() ? "" : " PIPE " + pipe);
  }
}
