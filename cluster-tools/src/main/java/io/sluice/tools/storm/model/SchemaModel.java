package io.sluice.tools.storm.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Which series the cloud may have, and the tag of each series at both sides. The cloud must have
 * the edge's tag while a pipe sends it. Otherwise it has no tag, or any that a pipe could send. Not
 * thread-safe.
 */
final class SchemaModel {
  private final Map<String, String> edgeTags = new HashMap<>();

  /** Has a key for each path at the cloud that was ever selected or written there. */
  private final Map<String, Set<String>> sentTags = new HashMap<>();

  void setTag(String edgePath, String tag) {
    edgeTags.put(edgePath, tag);
  }

  void deleteSeries(String edgePath) {
    edgeTags.remove(edgePath);
  }

  /** Records that a client of the cloud has created this series. */
  void createAtCloud(String cloudPath) {
    sentTags.putIfAbsent(cloudPath, new HashSet<>());
  }

  /** Records that a pipe can send this series with its current tag, if it selects it. */
  void offer(PipeSettings pipe, String edgePath) {
    if (pipe.selection().includes(edgePath)) {
      Set<String> tags =
          sentTags.computeIfAbsent(pipe.prefix().atCloud(edgePath), key -> new HashSet<>());
      if (pipe.syncProperties() && edgeTags.containsKey(edgePath)) {
        tags.add(edgeTags.get(edgePath));
      }
    }
  }

  /** Checks the tags of all series of the edge; the empty string stands for none. */
  void checkEdge(Map<String, String> shown) throws ViolationException {
    for (String path : shown.keySet()) {
      requireTag(Side.EDGE, path, edgeTags.getOrDefault(path, ""), shown);
    }
    for (Map.Entry<String, String> tag : edgeTags.entrySet()) {
      requireTag(Side.EDGE, tag.getKey(), tag.getValue(), shown);
    }
  }

  /** Checks all series of the cloud and their tags, after the pipe has caught up. */
  void checkCloud(PipeSettings pipe, Map<String, String> shown) throws ViolationException {
    for (Map.Entry<String, String> series : shown.entrySet()) {
      Set<String> possible = sentTags.get(series.getKey());
      if (possible == null) {
        throw new ViolationException(
            "the cloud has " + series.getKey() + ", which no pipe has selected");
      }
      if (!possible.contains(series.getValue())) {
        requireTag(Side.CLOUD, series.getKey(), "", shown);
      }
    }
    for (Map.Entry<String, String> tag : edgeTags.entrySet()) {
      if (pipe.syncProperties() && pipe.selection().includes(tag.getKey())) {
        requireTag(Side.CLOUD, pipe.prefix().atCloud(tag.getKey()), tag.getValue(), shown);
      }
    }
  }

  private static void requireTag(Side side, String path, String expected, Map<String, String> shown)
      throws ViolationException {
    String found = shown.getOrDefault(path, "");
    if (!found.equals(expected)) {
      throw new ViolationException(
          path + ": the " + side + " has the tags '" + found + "', expected '" + expected + "'");
    }
  }
}
