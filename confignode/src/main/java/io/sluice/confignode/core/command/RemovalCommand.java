package io.sluice.confignode.core.command;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Wishes about nodes that are to leave, and that they have left. */
public sealed interface RemovalCommand extends Command {
  /**
   * From here on the node gets no new replicas and loses those it has; refused when there would be
   * no place for them, or no data to copy. Nothing when it is being removed already.
   */
  record RemoveDataNode(int id, RegionCommand.Nodes nodes) implements RemovalCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!image.nodes().dataNodes().containsKey(id)) {
        throw refused("DataNode " + id + " does not exist");
      }
      if (image.nodes().removing().contains(id)) {
        return List.of();
      }
      Set<Integer> staying = new TreeSet<>(image.nodes().dataNodes().keySet());
      staying.remove(id);
      staying.removeAll(image.nodes().removing());
      if (staying.isEmpty()) {
        throw refused("DataNode " + id + " is the last one: it cannot be removed");
      }
      checkCopies(image);
      checkPlaces(image);
      List<MetadataRecord> records = new ArrayList<>();
      records.add(new MetadataRecord.NodeRemoving(id));
      for (RegionChange change : image.databases().changes().values()) {
        if (change.takesIn() && change.to() == id) {
          records.add(
              new MetadataRecord.RegionChangeSet(
                  RegionChange.remove(change.regionId(), id, nowMs)));
        }
      }
      return records;
    }

    private void checkCopies(ClusterImage image) throws StatusException {
      List<Integer> lost =
          held(image).stream().filter(region -> !nodes.hasQuorum(region)).map(Region::id).toList();
      if (!lost.isEmpty()) {
        throw refused(
            "DataNode "
                + id
                + " cannot be removed: "
                + image.databases().regionsIn(lost)
                + " have no quorum of reachable replicas, so their data could be lost. Start"
                + " the unreachable DataNodes first. If they are lost, see docs/operate/recovery.md.");
      }
    }

    private void checkPlaces(ClusterImage image) throws StatusException {
      Set<Integer> others = new TreeSet<>(nodes.running());
      others.remove(id);
      others.removeAll(image.nodes().removing());
      List<Integer> homeless = new ArrayList<>();
      int needed = 0;
      for (Region region : image.databases().usedLogs()) {
        Set<Integer> places = new TreeSet<>(others);
        places.removeAll(region.replicas());
        Set<Integer> leaving = new TreeSet<>(region.replicas());
        leaving.removeIf(node -> node != id && !image.nodes().removing().contains(node));
        RegionChange underWay = image.databases().changes().get(region.id());
        if (underWay != null && (!underWay.takesIn() || places.remove(underWay.to()))) {
          leaving.remove(underWay.from());
        }
        if (leaving.size() > places.size()) {
          homeless.add(region.id());
          needed = Math.max(needed, region.replicas().size());
        }
      }
      if (!homeless.isEmpty()) {
        throw refused(
            "DataNode "
                + id
                + " cannot be removed: "
                + image.databases().regionsIn(homeless)
                + " need "
                + needed
                + " other Running DataNodes to keep their number of replicas, but the cluster has "
                + others.size()
                + ". Add a DataNode first.");
      }
    }

    private List<Region> held(ClusterImage image) {
      return image.databases().usedLogs().stream()
          .filter(region -> region.replicas().contains(id))
          .toList();
    }
  }

  /**
   * A removed DataNode was told, or does not answer: its record goes. Nothing while it holds
   * replicas or a statement counts on it.
   */
  record DataNodeLeft(int id) implements RemovalCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      if (!ready(image, id)) {
        return List.of();
      }
      List<MetadataRecord> records = new ArrayList<>();
      for (Region region : image.databases().regions().values()) {
        if (region.unconfirmed().contains(id)) {
          Region rest = region.confirmedBy(id);
          records.add(
              rest.unconfirmed().isEmpty()
                  ? new MetadataRecord.RegionGone(region.id())
                  : new MetadataRecord.RegionSet(rest));
        }
      }
      for (StaleReplica stale : image.databases().stale()) {
        if (stale.dataNode() == id) {
          records.add(new MetadataRecord.StaleReplicaGone(stale));
        }
      }
      records.add(new MetadataRecord.NodeGone(id));
      return records;
    }
  }

  /** Whether nothing of the cluster needs this Removing DataNode any more. */
  static boolean ready(ClusterImage image, int id) {
    boolean leaving =
        image.nodes().removing().contains(id) && image.nodes().dataNodes().containsKey(id);
    return leaving
        && image.databases().logs().stream().noneMatch(r -> r.replicas().contains(id))
        && image.databases().changes().values().stream()
            .noneMatch(change -> change.from() == id || change.to() == id)
        && image.pipes().procedures().values().stream()
            .noneMatch(procedure -> procedure.targets().contains(id));
  }

  /** {@code alive}: the ConfigNodes heard of lately, the leader among them. */
  record RemoveConfigNode(int id, Set<Integer> alive) implements RemovalCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!image.nodes().configNodes().containsKey(id)) {
        throw refused("ConfigNode " + id + " does not exist");
      }
      if (image.nodes().removing().contains(id)) {
        return List.of();
      }
      Set<Integer> staying = new TreeSet<>(image.nodes().configNodes().keySet());
      staying.remove(id);
      staying.removeAll(image.nodes().removing());
      if (staying.isEmpty()) {
        throw refused("ConfigNode " + id + " is the last one: it cannot be removed");
      }
      long living = staying.stream().filter(alive::contains).count();
      if (2 * living <= staying.size()) {
        throw refused(
            "ConfigNode "
                + id
                + " cannot be removed: the remaining ConfigNodes "
                + staying
                + " would have no quorum with only "
                + living
                + " reachable. Start or remove the unreachable ones first.");
      }
      return List.of(new MetadataRecord.NodeRemoving(id));
    }
  }

  /** The metadata group has no such member any more: its record goes. */
  record ConfigNodeLeft(int id) implements RemovalCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      boolean leaving =
          image.nodes().removing().contains(id) && image.nodes().configNodes().containsKey(id);
      return leaving ? List.of(new MetadataRecord.NodeGone(id)) : List.of();
    }
  }

  private static StatusException refused(String text) {
    return new StatusException(StatusCode.EXECUTE_ERROR, text);
  }
}
