package io.sluice.datanode.mqtt.payload;

import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.mqtt.rule.JsonKey;
import io.sluice.datanode.mqtt.rule.PathTemplate;
import io.sluice.datanode.mqtt.rule.TopicFilter;
import io.sluice.datanode.statement.schema.LegalPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Maps topics to paths: each level that is not empty becomes one node below a prefix. */
final class TopicPaths {
  private static final String ROOT = "root";

  private final List<String> prefix;
  private final boolean confined;

  /** Supplies the names that a path takes from a payload. */
  @FunctionalInterface
  interface KeyValues {
    String of(JsonKey key) throws MalformedPayloadException;
  }

  /** Throws if {@code prefix} is neither {@code root} nor a path below it. */
  TopicPaths(String prefix, boolean confined) throws StatusException {
    this(prefix.equals(ROOT) ? List.of(ROOT) : PathPattern.split(LegalPath.of(prefix)), confined);
  }

  private TopicPaths(List<String> prefix, boolean confined) {
    this.prefix = prefix;
    this.confined = confined;
  }

  TopicPaths confined() {
    return new TopicPaths(prefix, true);
  }

  boolean hasPrefixBelowRoot() {
    return prefix.size() > 1;
  }

  /** Returns the nodes of a topic's path. A topic that is itself a path gets no prefix. */
  List<String> nodes(String topic) throws MalformedPayloadException {
    List<String> nodes = nodes(topic, Integer.MAX_VALUE);
    if (confined && Collections.indexOfSubList(nodes, prefix) != 0) {
      throw new MalformedPayloadException(
          "the topic is outside mqtt_path_prefix, and the message is confined (see mqtt_confine_to_prefix)");
    }
    return nodes;
  }

  /** Returns the nodes of a rule's path. Empty levels are skipped. */
  List<String> nodes(PathTemplate template, String topic, KeyValues keys)
      throws MalformedPayloadException {
    List<String> levels = TopicFilter.split(Limits.checkPath(topic));
    List<String> nodes = new ArrayList<>(template.isAbsolute() ? List.of() : prefix);
    for (PathTemplate.Part part : template.parts()) {
      if (part instanceof PathTemplate.Name fixed) {
        nodes.add(LinePaths.node(fixed.name()));
      } else if (part instanceof PathTemplate.Key key) {
        nodes.add(LinePaths.node(Limits.checkPath(keys.of(key.key()))));
      } else if (part instanceof PathTemplate.Levels range) {
        levels.subList(range.from(), Math.min(range.to(), levels.size())).stream()
            .filter(level -> !level.isEmpty())
            .forEach(level -> nodes.add(LinePaths.node(level)));
      }
    }
    Limits.checkPath(String.join(".", nodes));
    if (nodes.size() < 2) {
      throw new MalformedPayloadException("the topic has no level from which to make a path");
    }
    return nodes;
  }

  /** Returns the path at or below which the devices that a message names must be. */
  List<String> confinement(String topic) throws MalformedPayloadException {
    return confined ? nodes(topic) : List.of();
  }

  /** Returns the path below which line protocol is stored. Unless confined, one level counts. */
  String linePrefix(String topic) throws MalformedPayloadException {
    return String.join(".", confined ? nodes(topic) : nodes(topic, 1));
  }

  private List<String> nodes(String sent, int levelsMax) throws MalformedPayloadException {
    String topic =
        Limits.checkPath(sent).contains("`") ? sent : InvisibleCharacters.removeFrom(sent);
    if (topic.startsWith(ROOT + ".") && topic.indexOf('/') < 0) {
      try {
        return PathPattern.split(LegalPath.of(topic));
      } catch (StatusException e) {
        throw new MalformedPayloadException(topic, "a legal path", e);
      }
    }
    boolean absolute = topic.startsWith(ROOT + "/");
    List<String> nodes = new ArrayList<>(absolute ? List.of(ROOT) : prefix);
    int levels = 0;
    for (String level : (absolute ? topic.substring(ROOT.length()) : topic).split("/", -1)) {
      if (!level.isEmpty() && levels++ < levelsMax) {
        nodes.add(LinePaths.node(level));
      }
    }
    if (levels == 0) {
      throw new MalformedPayloadException("the topic has no level from which to make a path");
    }
    return nodes;
  }
}
