package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.NamePattern;
import java.util.Locale;

/**
 * The senders that a statement names.
 *
 * @param senders a pattern for names, or a cluster ID
 * @param pipe the name of a pipe; empty for all
 */
public record SenderScope(String senders, String pipe) {

  /** Puts a cluster ID into lower case. */
  public SenderScope {
    senders = isClusterId(senders) ? senders.toLowerCase(Locale.ROOT) : senders;
  }

  /** Returns the scope of exactly one pipe of one cluster. */
  public static SenderScope of(Sender.Profile sender) {
    return new SenderScope(sender.clusterId().toString(), sender.pipe());
  }

  public boolean isPattern() {
    return new NamePattern(senders).hasWildcard();
  }

  public boolean isClusterId() {
    return isClusterId(senders);
  }

  private static boolean isClusterId(String text) {
    return text.length() == 36
        && text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  }

  /** Returns whether the scope includes this pipe of a sender. */
  public boolean includes(Sender.Profile sender) {
    return (pipe.isEmpty() || pipe.equals(sender.pipe()))
        && (new NamePattern(senders).matches(sender.clusterName())
            || senders.equals(sender.clusterId().toString()));
  }

  /** Returns whether the scope includes all that another one can ever include. */
  public boolean includes(SenderScope other) {
    boolean byName = !isClusterId(other.senders) || senders.equals("*");
    return (pipe.isEmpty() || pipe.equals(other.pipe))
        && (senders.equals(other.senders)
            || (byName && new NamePattern(senders).matches(other.senders)));
  }

  @Override
  public String toString() {
    return "'" + senders + "'" + (pipe.isEmpty() ? "" : " PIPE " + pipe);
  }
}
