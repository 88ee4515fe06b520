package io.sluice.maintenance.store;

import io.sluice.common.config.Parameters;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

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

  /** Combines this copy of a DataNode with that of a ConfigNode, whose files take precedence. */
  public NodeBackup and(NodeBackup configNode) {
    return new NodeBackup(
        configNode.configNodeId,
        dataNodeId,
        startedAtMs,
        union(directories, configNode.directories),
        union(logs, configNode.logs),
        union(files, configNode.files));
  }

  /** Returns the copy of one of the home's nodes, with the files that both share. */
  public NodeBackup limitedTo(int id) {
    boolean data = id == dataNodeId;
    Predicate<String> other =
        name ->
            name.startsWith(data ? "cn_" : "dn_")
                && !name.startsWith(Parameters.DN_FUNCTION_DIR.key());
    NodeBackup copy =
        new NodeBackup(
            data ? NO_NODE : id,
            data ? id : NO_NODE,
            startedAtMs,
            new TreeMap<>(directories),
            logs,
            new TreeMap<>(files));
    copy.directories.keySet().removeIf(other);
    copy.files.keySet().removeIf(other);
    return copy;
  }

  /** Returns only the identity and the configuration, for a backup that began at this time. */
  public NodeBackup withoutLogs(long atMs) {
    NavigableMap<String, StoredFile> rest = new TreeMap<>(files);
    below(rest, Parameters.DN_DATA_DIR.key()).clear();
    below(rest, Parameters.CN_SYSTEM_DIR.key() + "/raft").clear();
    return new NodeBackup(configNodeId, dataNodeId, atMs, directories, Map.of(), rest);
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
  public static SortedMap<String, StoredFile> below(
      NavigableMap<String, StoredFile> files, String directory) {
    return files.subMap(directory + '/', directory + (char) ('/' + 1));
  }
}
