package io.sluice.confignode.core.command;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.PendingDrop;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.TemplatePath;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Wishes about databases and their regions. */
public sealed interface DatabaseCommand extends Command {
  /** Longest name of a database, in characters. */
  int NAME_CHARS_MAX = 1024;

  /** Most replicas a database's regions may be made with. */
  int REPLICATION_FACTOR_MAX = 3;

  /** Replicas that cost as two and still need every one of the two to go on. */
  int REPLICATION_FACTOR_NO_LOSS = 2;

  /**
   * @param replicationFactor replicas of each region
   * @param dataNodes where replicas may be put: the DataNodes Running now and not Removing
   * @param replicasMax most replicas of shared logs, and of regions with a log of their own, that
   *     each of them may hold
   * @param regionUuids freshly drawn, one for each region
   * @param logUuids one for each disk of these nodes, for shared logs that are missing; empty while
   *     some node does not know shared logs: each region gets a log of its own
   * @param impaired by log, the nodes whose replica could not accept writes, as on a full or
   *     missing disk
   * @param ttlMs above 0, or {@link Database#NO_TTL}
   */
  record CreateDatabase(
      String name,
      boolean ifNotExists,
      int replicationFactor,
      List<Integer> dataNodes,
      Map<Integer, Integer> replicasMax,
      List<UUID> regionUuids,
      List<UUID> logUuids,
      Map<UUID, Set<Integer>> impaired,
      long ttlMs)
      implements DatabaseCommand {
    /** One whose regions have logs of their own, and whose points never expire. */
    public CreateDatabase(
        String name,
        boolean ifNotExists,
        int replicationFactor,
        List<Integer> dataNodes,
        Map<Integer, Integer> replicasMax,
        List<UUID> regionUuids) {
      this(
          name,
          ifNotExists,
          replicationFactor,
          dataNodes,
          replicasMax,
          regionUuids,
          List.of(),
          Map.of(),
          Database.NO_TTL);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      checkName(name);
      if (image.databases().databases().containsKey(name)) {
        if (ifNotExists) {
          return List.of();
        }
        throw exists(name + " has already been created as database");
      }
      checkNesting(image);
      checkReplicationFactor(replicationFactor);
      if (ttlMs < 0) {
        throw illegalTtl();
      }
      if (dataNodes.isEmpty()) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "Cannot create database "
                + name
                + " because no DataNode is Running. Start a DataNode first.");
      }
      return records(image, nowMs);
    }

    /** No device belongs to two databases. */
    private void checkNesting(ClusterImage image) throws StatusException {
      PersistentMap<String, Database> databases = image.databases().databases();
      for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
        String above = name.substring(0, dot);
        if (databases.containsKey(above)) {
          throw exists(above + " has already been created as database");
        }
      }
      String below = name + ".";
      Iterator<Map.Entry<String, Database>> next = databases.from(below).iterator();
      if (next.hasNext() && next.next().getKey().startsWith(below)) {
        throw exists("some children of " + name + " have already been created as database");
      }
    }

    private List<MetadataRecord> records(ClusterImage image, long nowMs) throws StatusException {
      NewRegions regions = new NewRegions(image, this, nowMs);
      List<Region> made = logUuids.isEmpty() ? regions.withOwnLogs() : regions.inSharedLogs();
      if (made.isEmpty() && dataNodes.size() < replicationFactor) {
        throw tooFewDataNodes();
      }
      List<Integer> ids =
          made.stream().filter(region -> !region.sharedLog()).map(Region::id).toList();
      if (ids.size() < regionUuids.size()) {
        throw noRoom();
      }
      List<MetadataRecord> records = new ArrayList<>();
      made.forEach(region -> records.add(new MetadataRecord.RegionSet(region)));
      records.add(
          new MetadataRecord.DatabaseSet(
              new Database(
                  name, image.databases().nextGeneration(), replicationFactor, ids, nowMs)));
      records.addAll(TtlChanges.ofNewDatabase(image, name, ttlMs));
      return records;
    }

    private StatusException tooFewDataNodes() {
      return new StatusException(
          StatusCode.EXECUTE_ERROR,
          "database "
              + name
              + " needs "
              + replicationFactor
              + " Running DataNodes for data_replication_factor "
              + replicationFactor
              + ", "
              + dataNodes.size()
              + (dataNodes.size() == 1 ? " is there" : " are there"));
    }

    private StatusException noRoom() {
      String limits =
          dataNodes.stream()
              .filter(node -> replicasMax.getOrDefault(node, Integer.MAX_VALUE) < Integer.MAX_VALUE)
              .map(node -> "DataNode " + node + " holds at most " + replicasMax.get(node))
              .collect(Collectors.joining(", "));
      return new StatusException(
          StatusCode.EXECUTE_ERROR,
          "no room for the regions of database "
              + name
              + ": by its memory "
              + limits
              + " region replicas; drop databases, add DataNodes, or start them with more memory"
              + " (SLUICE_HEAP, SLUICE_DIRECT)");
    }
  }

  /**
   * All or none: a name that does not exist refuses the whole. The databases are gone at once;
   * their regions stay, hidden, for the pipes there are.
   */
  record DeleteDatabases(List<String> names) implements DatabaseCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      List<MetadataRecord> records = new ArrayList<>();
      SortedSet<Long> pipes = PendingDrop.shipping(image);
      for (String name : new LinkedHashSet<>(names)) {
        Database database = image.databases().databases().get(name);
        if (database == null) {
          throw new StatusException(
              StatusCode.PATH_NOT_EXIST, "Path [" + name + "] does not exist");
        }
        records.add(new MetadataRecord.DatabaseGone(name));
        for (String rule : image.databases().ttlOf(database).rulePaths()) {
          records.add(new MetadataRecord.TtlRuleGone(rule));
        }
        for (int id : database.regionIds()) {
          records.addAll(PendingDropCommand.dropped(image, database, id, pipes));
        }
        for (TemplatePath path : image.templates().paths().values()) {
          if (TemplatePath.below(path.path(), name)) {
            records.add(new MetadataRecord.TemplatePathGone(path.path()));
          }
        }
      }
      return records;
    }
  }

  /**
   * SET TTL or UNSET TTL; see {@link TtlChanges}.
   *
   * @param ttlMs above 0, or {@link Database#NO_TTL}
   */
  record SetTtl(String pattern, long ttlMs) implements DatabaseCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (ttlMs < 0) {
        throw illegalTtl();
      }
      return TtlChanges.of(image, PathPattern.parse(pattern), ttlMs);
    }
  }

  /** A DataNode made the region ({@code phase} LIVE or PENDING_DROP) or removed it (DRAINING). */
  record ConfirmRegion(int regionId, int dataNode, Region.Phase phase) implements DatabaseCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      Region region = image.databases().regions().get(regionId);
      if (region == null || region.phase() != phase || !region.unconfirmed().contains(dataNode)) {
        return List.of();
      }
      Region confirmed = region.confirmedBy(dataNode);
      boolean gone = phase == Region.Phase.DRAINING && confirmed.unconfirmed().isEmpty();
      return List.of(
          gone ? new MetadataRecord.RegionGone(regionId) : new MetadataRecord.RegionSet(confirmed));
    }
  }

  static void checkReplicationFactor(int replicationFactor) throws StatusException {
    if (replicationFactor < 1 || replicationFactor > REPLICATION_FACTOR_MAX) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "data_replication_factor is "
              + replicationFactor
              + ": it must be from 1 to "
              + REPLICATION_FACTOR_MAX);
    }
  }

  private static StatusException illegalTtl() {
    return new StatusException(StatusCode.ILLEGAL_PARAMETER, "TTL must be more than 0 ms");
  }

  /** Rejects a name that no database can have. */
  static void checkName(String name) throws StatusException {
    List<String> nodes = nodesOf(name);
    boolean legal =
        name.length() <= NAME_CHARS_MAX
            && nodes.size() >= 2
            && nodes.get(0).equals("root")
            && nodes.stream().allMatch(DatabaseCommand::legalNode);
    if (!legal) {
      throw new StatusException(
          StatusCode.ILLEGAL_PATH,
          (name.length() <= NAME_CHARS_MAX ? name : name.substring(0, NAME_CHARS_MAX) + "…")
              + " is not a legal database name: root, then one or more nodes, no wildcard, at most "
              + NAME_CHARS_MAX
              + " characters");
    }
  }

  private static List<String> nodesOf(String name) {
    try {
      return PathPattern.split(name);
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  private static boolean legalNode(String node) {
    boolean quoted = node.length() > 2 && node.startsWith("`") && node.endsWith("`");
    return quoted || PathPattern.plain(node);
  }

  private static StatusException exists(String text) {
    return new StatusException(StatusCode.DATABASE_ALREADY_EXISTS, text);
  }
}
