package io.sluice.maintenance.store;

import io.sluice.common.config.Parameters;
import io.sluice.common.file.DurableFiles;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.raft.StoredMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Combines the copies of a cluster's nodes into one state.
 *
 * <p>The nodes were copied at different times, and Raft cannot reconcile replicas that have gone
 * back to different moments. One copy of each log is therefore chosen for all its members.
 */
public final class ClusterState {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterState.class);
  private static final String DATA = Parameters.DN_DATA_DIR.key();

  private final List<NodeBackup> nodes;
  private final String metadataLog;
  private final NodeBackup metadataSource;
  private final ClusterImage metadata;

  /**
   * Reads the metadata of a backup that has at least one ConfigNode. If the most up-to-date copy is
   * damaged, it uses the next one.
   */
  public ClusterState(BackupIndex index, ChunkSource chunks) throws IOException {
    UUID clusterId = index.clusterId();
    this.nodes = index.nodes();
    this.metadataLog = Parameters.CN_SYSTEM_DIR.key() + "/raft/" + clusterId;
    List<NodeBackup> copies =
        new ArrayList<>(nodes.stream().filter(node -> node.logs().containsKey(clusterId)).toList());
    ClusterImage image = null;
    while (image == null) {
      NodeBackup copy = mostUpToDate(copies, clusterId);
      try {
        image = read(copy, chunks);
      } catch (DamagedBackupException e) {
        copies.removeIf(other -> other.configNodeId() == copy.configNodeId());
        if (copies.isEmpty()) {
          throw e;
        }
        LOG.warn("{} Trying the copy of another ConfigNode.", e.detail());
      }
    }
    this.metadataSource = mostUpToDate(copies, clusterId);
    this.metadata = image;
  }

  private ClusterImage read(NodeBackup copy, ChunkSource chunks) throws IOException {
    Path scratch = Files.createTempDirectory("sluice-metadata");
    try {
      for (var file : NodeBackup.below(copy.files(), metadataLog).entrySet()) {
        // Only the name of a snapshot's checksum matters here, and the vote does not.
        boolean needed = !file.getKey().matches(".*(/raft-meta[^/]*|\\.md5)");
        chunks.extract(
            needed ? file.getValue() : new StoredFile(0, List.of()),
            file.getKey(),
            scratch.resolve(file.getKey()));
      }
      return new StoredMetadata(scratch.resolve(metadataLog)).image();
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

  /** Returns the IDs of both kinds, the DataNodes first. */
  public List<Integer> missingNodes() {
    return Stream.concat(missingDataNodes().stream(), missingConfigNodes().stream()).toList();
  }

  private List<Integer> missing(Collection<Integer> ids) {
    return ids.stream().filter(id -> nodes.stream().noneMatch(node -> node.hasNode(id))).toList();
  }

  /**
   * Describes why the copies of the logs do not match the metadata, if they do not.
   *
   * @param omitted the nodes that were not copied
   */
  public Optional<String> mismatch(Set<Integer> omitted) {
    Optional<String> unsettled = metadata.unsettledPlacement(omitted::contains);
    if (unsettled.isPresent()) {
      return unsettled;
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
      if (!Collections.disjoint(omitted, log.replicas()) && !hasQuorum(log, omitted)) {
        return Optional.of("log " + log.uuid() + " has too few intact replicas");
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

  /** A quorum has every committed entry. A replica that was never created is known to be empty. */
  private boolean hasQuorum(Region log, Set<Integer> omitted) {
    Set<Integer> known = new HashSet<>(log.unconfirmed());
    known.removeAll(omitted);
    copiesOf(log).forEach(node -> known.add(node.dataNodeId()));
    return log.majority(known);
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

  /**
   * Returns the files that one of the nodes has in this state.
   *
   * @param allLogs whether it also gets the logs of the other DataNodes
   */
  public NavigableMap<String, StoredFile> filesOf(NodeBackup node, boolean allLogs) {
    NavigableMap<String, StoredFile> files = new TreeMap<>(node.files());
    if (node.hasConfigNode()) {
      NodeBackup.below(files, metadataLog).clear();
      files.putAll(NodeBackup.below(metadataSource.files(), metadataLog));
    }
    NodeBackup.below(files, DATA).clear();
    for (Region log : logs()) {
      Optional<NodeBackup> source = sourceOf(log);
      if (source.isPresent() && (allLogs || log.replicas().contains(node.dataNodeId()))) {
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

  /** Returns the logs that a restore of this state has. */
  public List<Region> logs() {
    return metadata.databases().regions().values().stream()
        .filter(region -> region.log() == Region.OWN_LOG)
        .filter(region -> region.phase() != Region.Phase.DRAINING)
        .toList();
  }

  private List<NodeBackup> copiesOf(Region log) {
    return nodes.stream()
        .filter(node -> log.replicas().contains(node.dataNodeId()))
        .filter(node -> node.logs().containsKey(log.uuid()))
        .toList();
  }

  private Optional<NodeBackup> sourceOf(Region log) {
    List<NodeBackup> copies = copiesOf(log);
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
