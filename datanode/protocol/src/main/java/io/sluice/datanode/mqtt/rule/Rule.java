package io.sluice.datanode.mqtt.rule;

import io.sluice.common.time.Sampling;
import java.util.List;

/**
 * What happens to the messages whose topics match a filter.
 *
 * @param line where the rule begins in its file; 0 for {@link #DEFAULT}
 * @param fixedAliases whether the aliases of a Sparkplug edge node never change their meaning
 * @param mapping null if the format of each payload is recognized as without a rule
 */
public record Rule(
    TopicFilter filter,
    int line,
    boolean ignored,
    Retained retained,
    boolean fixedAliases,
    Timestamps timestamps,
    Mapping mapping,
    Sampling sampling) {

  /** Applies to the topics that no rule matches. */
  public static final Rule DEFAULT =
      new Rule(
          TopicFilter.parse("#"),
          0,
          false,
          Retained.DEFAULT,
          false,
          Timestamps.AUTO,
          null,
          Sampling.undecided(Sampling.SetBy.MQTT));

  /** The group and the node, below the prefix. */
  private static final PathTemplate EDGE_NODE =
      new PathTemplate(List.of(new PathTemplate.Levels(1, 2), new PathTemplate.Levels(3, 4)));

  /** Returns the path of a Sparkplug edge node. */
  public PathTemplate edgeNodePath() {
    return filter.isSparkplug() && mapping != null ? mapping.path() : EDGE_NODE;
  }

  /** What happens to a message that has the retain flag. */
  public enum Retained {
    /** Stored if a client publishes it, and ignored if a broker sends it. */
    DEFAULT,
    STORE,
    IGNORE,
    /** Stored unless it repeats the last message of its topic. */
    CHANGED
  }

  /** Which timestamp a Sparkplug value gets if both its metric and its message have one. */
  public enum Timestamps {
    /** That of the metric, unless it stands still while the value changes. */
    AUTO,
    METRIC,
    MESSAGE
  }
}
