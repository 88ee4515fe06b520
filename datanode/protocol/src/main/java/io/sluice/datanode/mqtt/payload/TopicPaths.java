package io.sluice.datanode.mqtt.payload;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.statement.schema.LegalPath;
import java.util.ArrayList;
import java.util.List;

/** Maps topics to paths: each level that is not empty becomes one node below a prefix. */
final class TopicPaths {
  private static final String ROOT = "root";

  private final List<String> prefix;

  /** Throws if {@code prefix} is neither {@code root} nor a path below it. */
  TopicPaths(String prefix) throws StatusException {
    this.prefix = prefix.equals(ROOT) ? List.of(ROOT) : PathPattern.split(LegalPath.of(prefix));
  }

  /** Returns the nodes of a topic's path. A topic that is itself a path gets no prefix. */
  List<String> nodes(String topic) throws MalformedPayloadException {
    return nodes(topic, Integer.MAX_VALUE);
  }

  /** Returns the path below which line protocol is stored, for which only one level counts. */
  String linePrefix(String topic) throws MalformedPayloadException {
    return String.join(".", nodes(topic, 1));
  }

  private List<String> nodes(String topic, int levelsMax) throws MalformedPayloadException {
    Limits.checkPath(topic);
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
