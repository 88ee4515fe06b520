package io.sluice.maintenance.store;

import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The files of one home directory.
 *
 * @param configNodeId {@link #NO_NODE} if the home has no ConfigNode
 * @param dataNodeId {@link #NO_NODE} if the home has no DataNode
 * @param startedAtMs when the copy began, by the clock of the node's machine
 * @param directories the configured value of each directory parameter, by its key
 * @param logs by Raft group; the group of the metadata has the ID of the cluster
 * @param files by name: the key of a directory parameter, {@link #CONF} or {@link #HOME}, followed
 *     by a slash and the path in that directory
 */
public record NodeBackup(
    int configNodeId,
    int dataNodeId,
    long startedAtMs,
    Map<String, String> directories,
    Map<UUID, LogState> logs,
    NavigableMap<String, StoredFile> files) {
  /** Takes the place of a node ID. */
  public static final int NO_NODE = -1;

  /** Stands for the configuration directory in the name of a file. */
  public static final String CONF = "conf";

  /** Stands for the home directory in the name of a file. */
  public static final String HOME = "home";

  /** Whether the home has a ConfigNode. */
  public boolean hasConfigNode() {
    return configNodeId != NO_NODE;
  }

  /** Whether the home has a DataNode. */
  public boolean hasDataNode() {
    return dataNodeId != NO_NODE;
  }

  /** Whether the home has the node with this ID. */
  public boolean hasNode(int id) {
    return id != NO_NODE && (id == configNodeId || id == dataNodeId);
  }

  /** Adds the later copy of the ConfigNode in the same home to this copy of a DataNode. */
  public NodeBackup and(NodeBackup configNode) {
    return new NodeBackup(
        configNode.configNodeId,
        dataNodeId,
        startedAtMs,
        union(directories, configNode.directories),
        union(logs, configNode.logs),
        union(files, configNode.files));
  }

  private static <K, V> NavigableMap<K, V> union(Map<K, V> older, Map<K, V> newer) {
    NavigableMap<K, V> both = new TreeMap<>(older);
    both.putAll(newer);
    return both;
  }

  /** Names the nodes of the home for the operator. */
  public String nodeNames() {
    return (hasConfigNode() ? "ConfigNode " + configNodeId : "")
        + (hasConfigNode() && hasDataNode() ? " and " : "")
        + (hasDataNode() ? "DataNode " + dataNodeId : "");
  }

  /** Returns a view of the files in a directory and its subdirectories. */
  static SortedMap<String, StoredFile> below(
      NavigableMap<String, StoredFile> files, String directory) {
    return files.subMap(directory + '/', directory + (char) ('/' + 1));
  }
}
