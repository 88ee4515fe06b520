package io.sluice.confignode.core.balance;

import io.sluice.common.disk.DiskRoom;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Plans the moves that do not depend on evenness: off crowded disks, off nodes that are being
 * removed, and for new replication factors. A move that is impossible is left out with its reason,
 * and the others are planned without it.
 */
final class NeededMoves {
  private static final int NOBODY = RegionChange.NOBODY;
  private static final long ALL_BYTES = Long.MAX_VALUE / 4;

  /** Why moves that an operator has requested are impossible. */
  final List<String> obstacles = new ArrayList<>();

  private final Layout layout;
  private final Evening data;

  /**
   * Replicas that need a place.
   *
   * @param from the node that gives them up, or {@link RegionChange#NOBODY}
   * @param bytes about how much of them should move
   * @param share the least spare share that their destination must keep
   * @param nearby the disks of the same node that may take them
   */
  private record Need(
      List<Layout.Log> logs, int from, long bytes, double share, List<Layout.Disk> nearby) {
    static Need whole(Layout.Log log, int from) {
      return new Need(List.of(log), from, ALL_BYTES, DiskRoom.LEAST, List.of());
    }
  }

  NeededMoves(Layout layout, Evening data) {
    this.layout = layout;
    this.data = data;
  }

  /**
   * Gives up the needed copies that cannot finish at their destination, if another node has room. A
   * later plan begins them again.
   */
  void redirect(ClusterImage image, ClusterLoad load) {
    for (Layout.Log log : layout.logs) {
      RegionChange change = image.databases().changes().get(log.id);
      if (change != null
          && change.takesIn()
          && log.stuck
          && log.led
          && !log.pinned
          && isHopeless(change, load)
          && layout.nodes.values().stream()
              .anyMatch(
                  node -> node.id != change.from() && node.takes(log, log.parts, DiskRoom.LEAST))) {
        layout.move(log, change.to(), NOBODY);
      }
    }
  }

  /**
   * A destination that is down keeps its files and is waited for, unless the source is running out
   * of space.
   */
  private boolean isHopeless(RegionChange change, ClusterLoad load) {
    Layout.Node from = layout.nodes.get(change.from());
    Layout.Node to = layout.nodes.get(change.to());
    boolean crowded =
        from != null && from.disks.stream().anyMatch(disk -> disk.reported.room().isCrowded());
    return to == null
        ? crowded && !load.known().up().contains(change.to())
        : to.takesBytes(0) < 0 && (crowded || from == null || !from.staying);
  }

  /** Moves data off the crowded disks. */
  void relieve() {
    for (Layout.Node node : layout.nodes.values()) {
      for (Layout.Disk disk : node.disks) {
        boolean more = true;
        while (more && layout.isOpen() && disk.relieved().isCrowded()) {
          more = place(relief(node, disk));
        }
      }
    }
  }

  private static Need relief(Layout.Node node, Layout.Disk disk) {
    long bytes = -disk.relieved().roomBeyond(DiskRoom.AMPLE);
    // On a full disk, a region also counts as damaged if it cannot write a file.
    boolean full = disk.reported.room().isFull();
    List<Layout.Log> logs =
        node.logs.stream()
            .filter(
                log ->
                    disk.equals(log.disks.get(node.id))
                        && !log.parts.isEmpty()
                        && !log.pinned
                        && (full || !log.damaged)
                        && log.canChange(node.id))
            .sorted(Comparator.comparingLong(log -> Math.abs(log.bytes() - bytes)))
            .toList();
    return new Need(
        logs,
        node.id,
        bytes,
        disk.relieved().shareForRelief(),
        node.disks.stream().filter(other -> !other.equals(disk)).toList());
  }

  /** Empties the nodes that are being removed. */
  void drain(NodesImage nodes) {
    for (int leaving : nodes.removing()) {
      forEachLog(
          log -> log.replicas.contains(leaving),
          "DataNode " + leaving + " cannot be emptied",
          log ->
              log.replicas.containsAll(nodes.stayingDataNodes())
                  ? remove(log, leaving)
                  : log.canChange(leaving) && place(Need.whole(log, leaving)));
    }
  }

  /** Adds or removes replicas for the changed replication factors. */
  void resize() {
    forEachLog(
        log -> !toResize(log).isEmpty(),
        "The replication factor of some regions cannot be reached",
        this::resize);
  }

  private boolean resize(Layout.Log log) {
    List<Layout.Part> parts = toResize(log);
    if (log.damaged) {
      return false;
    } else if (parts.size() < log.parts.size()) {
      return split(log, parts.stream().limit(LogSplit.REGIONS_MAX).toList());
    } else if (parts.get(0).factor() > log.replicas.size()) {
      return log.canChange(NOBODY) && place(Need.whole(log, NOBODY));
    }
    List<Integer> rising = data.lowestFirst();
    Comparator<Integer> leastUseful =
        Comparator.<Integer, Boolean>comparing(log.serving::contains)
            .thenComparing(log::isWritableOn)
            .thenComparing(rising::contains)
            .thenComparingInt(node -> -rising.indexOf(node));
    return remove(log, Collections.min(log.replicas, leastUseful));
  }

  private static List<Layout.Part> toResize(Layout.Log log) {
    List<Layout.Part> all =
        log.parts.stream()
            .filter(part -> part.factor() != 0 && part.factor() != log.replicas.size())
            .toList();
    return all.stream().filter(part -> part.factor() == all.get(0).factor()).toList();
  }

  /** Repeats a step for each log while it is due. Splits append to the logs. */
  private void forEachLog(Predicate<Layout.Log> due, String failure, Predicate<Layout.Log> step) {
    for (int i = 0; i < layout.logs.size(); i++) {
      Layout.Log log = layout.logs.get(i);
      while (layout.isOpen() && !log.stuck && due.test(log)) {
        if (!step.test(log)) {
          obstacles.add(
              "%s, because region %d %s".formatted(failure, log.parts.get(0).id(), causeOf(log)));
          break;
        }
      }
    }
  }

  private String causeOf(Layout.Log log) {
    if (!log.hasQuorum()) {
      return "has no quorum. Start its DataNodes, or see docs/operate/recovery.md.";
    } else if (layout.nodes.values().stream()
        .noneMatch(node -> node.takes(log, log.parts, DiskRoom.LEAST))) {
      return "fits on no other running DataNode. Start or add one, or free disk space or schema memory.";
    }
    return log.isComplete()
        ? "needs a log of its own, for which its DataNodes lack the space or the memory."
        : "has a replica that is not running. See SHOW REGIONS.";
  }

  private boolean remove(Layout.Log log, int node) {
    boolean possible = log.canLose(node);
    if (possible) {
      layout.move(log, node, NOBODY);
    }
    return possible;
  }

  private boolean split(Layout.Log log, List<Layout.Part> parts) {
    boolean possible = layout.canSplit(log);
    if (possible) {
      layout.split(log, parts);
    }
    return possible;
  }

  /**
   * Plans one step. A log that is much larger than the need is split if possible, because its copy
   * would take long.
   */
  private boolean place(Need need) {
    List<Layout.Node> nodes = data.lowestFirst().stream().map(layout.nodes::get).toList();
    Predicate<Layout.Log> moved =
        log -> move(need, log, nodes, DiskRoom.AMPLE) || move(need, log, nodes, need.share());
    return need.logs().stream()
            .filter(log -> log.parts.size() == 1 || log.bytes() <= 2 * need.bytes())
            .anyMatch(moved)
        || need.logs().stream().anyMatch(log -> splitToFit(need, log, nodes))
        || need.logs().stream().anyMatch(moved);
  }

  /**
   * A node that has let a disk become full may be unable to use its other disks, so other nodes
   * then come first.
   */
  private boolean move(Need need, Layout.Log log, List<Layout.Node> nodes, double share) {
    Optional<Layout.Disk> nearby =
        need.nearby().stream()
            .filter(
                disk -> Layout.sum(log.parts, Layout.Part::neededBytes) <= disk.takesBytes(share))
            .findFirst();
    Optional<Layout.Node> to =
        nodes.stream().filter(node -> node.takes(log, log.parts, share)).findFirst();
    if (nearby.isPresent() && (to.isEmpty() || log.isWritableOn(need.from()))) {
      layout.putOnDisk(log, need.from(), nearby.get());
      return true;
    }
    to.ifPresent(node -> layout.move(log, need.from(), node.id));
    return to.isPresent();
  }

  /**
   * Splits off as many regions as are needed and have a place together, or else the smallest one.
   */
  private boolean splitToFit(Need need, Layout.Log log, List<Layout.Node> nodes) {
    if (!layout.canSplit(log)) {
      return false;
    }
    Predicate<List<Layout.Part>> fit =
        parts ->
            need.nearby().stream()
                    .anyMatch(
                        disk ->
                            Layout.sum(parts, Layout.Part::neededBytes)
                                <= disk.takesBytes(need.share()))
                || nodes.stream().anyMatch(node -> node.takes(log, parts, need.share()));
    List<Layout.Part> chosen = new ArrayList<>();
    for (int i = 0; i < log.parts.size() && chosen.size() < LogSplit.REGIONS_MAX; i++) {
      chosen.add(log.parts.get(i));
      boolean lastResort = chosen.size() == 1 && i == log.parts.size() - 1;
      if (!(lastResort || Layout.sum(chosen, Layout.Part::bytes) <= need.bytes())
          || !fit.test(chosen)) {
        chosen.remove(chosen.size() - 1);
      }
    }
    return !chosen.isEmpty() && split(log, chosen);
  }
}
