package io.sluice.datanode.mqtt.sparkplug.core;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The topic of a birth, death or data message.
 *
 * @param device empty for a message of the edge node itself
 */
public record SparkplugTopic(String group, Kind kind, String node, String device) {
  private static final String NAMESPACE = "spBv1.0/";
  private static final Pattern SHAPE =
      Pattern.compile("spBv1\\.0/([^/]+)/([ND])(BIRTH|DATA|DEATH)/([^/]+)(?:/([^/]+))?");
  private static final Pattern OF_HOSTS = Pattern.compile("spBv1\\.0/(?:STATE|[^/]+/[ND]CMD)/");

  /** The kinds of messages that edge nodes publish. */
  public enum Kind {
    BIRTH,
    DATA,
    DEATH
  }

  /** Returns whether a topic is in the namespace of Sparkplug B. */
  public static boolean isSparkplug(String topic) {
    return topic.startsWith(NAMESPACE);
  }

  /** Returns whether a topic carries a command or the state of a host application. */
  public static boolean isFromHost(String topic) {
    return OF_HOSTS.matcher(topic).lookingAt();
  }

  /** Reads a topic; empty if it is not that of a birth, death or data message. */
  public static Optional<SparkplugTopic> parse(String topic) {
    Matcher levels = SHAPE.matcher(topic);
    if (!levels.matches() || levels.group(2).equals("D") != (levels.group(5) != null)) {
      return Optional.empty();
    }
    return Optional.of(
        new SparkplugTopic(
            levels.group(1),
            Kind.valueOf(levels.group(3)),
            levels.group(4),
            Objects.requireNonNullElse(levels.group(5), "")));
  }

  /** Returns the topic of a message type, such as NCMD, for an {@link #edgeNode}. */
  public static String of(String edgeNode, String type) {
    return NAMESPACE + edgeNode.replace("/", "/" + type + "/");
  }

  /** Returns the identifier {@code group/node}. */
  public String edgeNode() {
    return group + "/" + node;
  }
}
