package io.sluice.maintenance.store;

import io.sluice.common.config.Parameters;
import io.sluice.common.file.DurableFiles;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.raft.StoredMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Combines the copies of a cluster's nodes into one state.
 *
 * <p>The nodes were copied at different times, and Raft cannot reconcile replicas that have gone
 * back to different moments. One copy of each log is therefore chosen for all its members.
 */
public final class ClusterState {
  private static final String DATA = Parameters.DN_DATA_DIR.key();

  private final List<NodeBackup> nodes;
  private final String metadataLog;
  private final NodeBackup metadataSource;
  private final ClusterImage metadata;

  /** Reads the metadata of a backup that has at least one ConfigNode. */
  public ClusterState(BackupIndex index, ChunkStore chunks) throws IOException {
    UUID clusterId = index.clusterId();
    this.nodes = index.nodes();
    this.metadataLog = Parameters.CN_SYSTEM_DIR.key() + "/raft/" + clusterId;
    this.metadataSource =
        mostUpToDate(nodes.stream().filter(NodeBackup::hasConfigNode).toList(), clusterId);
    Path scratch = Files.createTempDirectory("sluice-metadata");
    try {
      for (var file : NodeBackup.below(metadataSource.files(), metadataLog).entrySet()) {
        chunks.extract(file.getValue(), file.getKey(), scratch.resolve(file.getKey()), bytes -> {});
      }
      this.metadata = new StoredMetadata(scratch.resolve(metadataLog)).image();
    } finally {
      DurableFiles.deleteTree(scratch);
    }
  }

  /** Returns the metadata that a restore of this state has. */
  public ClusterImage metadata() {
    return metadata;
  }

  /** Returns the IDs of the cluster's DataNodes that have no copy. */
  public List<Integer> missingDataNodes() {
    return missing(metadata.nodes().dataNodes().keySet());
  }

  /** Returns the IDs of the cluster's ConfigNodes that have no copy. */
  public List<Integer> missingConfigNodes() {
    return missing(metadata.nodes().configNodes().keySet());
  }

  private List<Integer> missing(Collection<Integer> ids) {
    return ids.stream().filter(id -> nodes.stream().noneMatch(node -> node.hasNode(id))).toList();
  }

  /** Describes why the copies of the logs do not match the metadata, if they do not. */
  public Optional<String> mismatch() {
    if (metadata.unsettledPlacement().isPresent()) {
      return metadata.unsettledPlacement();
    }
    Map<String, UUID> logOfRegion = new HashMap<>();
    metadata
        .databases()
        .regions()
        .values()
        .forEach(
            region ->
                logOfRegion.put(
                    region.uuid().toString(), metadata.databases().logOf(region).uuid()));
    for (Region log : logs()) {
      Optional<NodeBackup> source = sourceOf(log);
      if (source.isEmpty() && !log.unconfirmed().containsAll(log.replicas())) {
        return Optional.of("log " + log.uuid() + " was created, moved or lost");
      }
      if (source.isPresent() && hasRegionOfOtherLog(source.get(), log.uuid(), logOfRegion)) {
        return Optional.of("log " + log.uuid() + " was split");
      }
      List<Integer> members =
          source.map(node -> node.logs().get(log.uuid()).members()).orElse(List.of());
      if (!members.isEmpty() && !Set.copyOf(members).equals(Set.copyOf(log.replicas()))) {
        return Optional.of("the replicas of log " + log.uuid() + " have changed");
      }
    }
    return Optional.empty();
  }

  /** A region that is in two logs would serve from both. */
  private static boolean hasRegionOfOtherLog(
      NodeBackup node, UUID log, Map<String, UUID> logOfRegion) {
    String directory = DATA + "/regions/" + log + "/regions";
    return NodeBackup.below(node.files(), directory).keySet().stream()
        .map(
            file ->
                file.substring(directory.length() + 1, file.indexOf('/', directory.length() + 1)))
        .anyMatch(region -> !logOfRegion.getOrDefault(region, log).equals(log));
  }

  /** Returns the files that one of the nodes has in this state. */
  public NavigableMap<String, StoredFile> filesOf(NodeBackup node) {
    NavigableMap<String, StoredFile> files = new TreeMap<>(node.files());
    if (node.hasConfigNode()) {
      NodeBackup.below(files, metadataLog).clear();
      files.putAll(NodeBackup.below(metadataSource.files(), metadataLog));
    }
    NodeBackup.below(files, DATA).clear();
    for (Region log : logs()) {
      Optional<NodeBackup> source = sourceOf(log);
      if (source.isPresent() && log.replicas().contains(node.dataNodeId())) {
        files.putAll(NodeBackup.below(source.get().files(), DATA + "/raft/" + log.uuid()));
        files.putAll(NodeBackup.below(source.get().files(), DATA + "/regions/" + log.uuid()));
      }
    }
    return files;
  }

  /** Returns the regions among the files that were dropped before the metadata was copied. */
  public Set<UUID> droppedRegions(Collection<String> files) {
    Set<UUID> dropped = new TreeSet<>();
    Pattern sharedRegion = Pattern.compile(DATA + "/regions/[^/]+/regions/([^/]+)/.*");
    for (String file : files) {
      Matcher matcher = sharedRegion.matcher(file);
      if (matcher.matches()) {
        dropped.add(UUID.fromString(matcher.group(1)));
      }
    }
    metadata.databases().regions().values().forEach(region -> dropped.remove(region.uuid()));
    return dropped;
  }

  private List<Region> logs() {
    return metadata.databases().regions().values().stream()
        .filter(region -> region.log() == Region.OWN_LOG)
        .filter(region -> region.phase() != Region.Phase.DRAINING)
        .toList();
  }

  private Optional<NodeBackup> sourceOf(Region log) {
    List<NodeBackup> copies =
        nodes.stream()
            .filter(node -> log.replicas().contains(node.dataNodeId()))
            .filter(node -> node.logs().containsKey(log.uuid()))
            .toList();
    return copies.isEmpty()
        ? Optional.empty()
        : Optional.of(choose(copies, log.uuid(), log.replicas().size()));
  }

  /**
   * Chooses a copy that has every entry which was committed before the first copy was taken. The
   * most up-to-date copy qualifies, and so does that of the latest leader. The leader's is
   * preferred, because a follower may have an entry without the file that the entry loads.
   */
  static NodeBackup choose(List<NodeBackup> copies, UUID log, int replicas) {
    NodeBackup newest = mostUpToDate(copies, log);
    long term = newest.logs().get(log).end().term();
    List<NodeBackup> current =
        copies.stream().filter(node -> node.logs().get(log).end().term() == term).toList();
    for (NodeBackup candidate : current) {
      long votes =
          current.stream()
              .filter(voter -> voter.logs().get(log).votedFor() == candidate.dataNodeId())
              .count();
      if (2 * votes > replicas) {
        return candidate;
      }
    }
    return newest;
  }

  private static NodeBackup mostUpToDate(List<NodeBackup> copies, UUID log) {
    return Collections.max(
        copies, Comparator.comparing(node -> node.logs().get(log), LogState.UP_TO_DATE));
  }
}
