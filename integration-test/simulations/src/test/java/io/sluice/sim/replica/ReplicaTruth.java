package io.sluice.sim.replica;

import io.sluice.common.status.StatusException;
import io.sluice.sim.SimWorld;
import io.sluice.sim.raft.Membership;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.entry.EntryBatch;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Follows the committed log and records violations. It does not throw them, because the product
 * would catch them.
 */
final class ReplicaTruth {
  final List<RegionModel> regions = new ArrayList<>();

  private final SimWorld<ReplicaFault> world;
  private final Scenario scenario;
  private final UUID log;
  private final List<LogEntryProto> entries = new ArrayList<>();

  /** The entries of the logs that splits have created, by index. */
  final Map<UUID, NavigableMap<Long, LogEntryProto>> splitLogs = new HashMap<>();

  private Membership membership = new Membership(Set.of(), Set.of());
  private long lastLoadIndex;

  /** The number of committed entries that concern gaps. */
  long deferrals;

  private AssertionError violation;

  ReplicaTruth(SimWorld<ReplicaFault> world, Scenario scenario, UUID log) {
    this.world = world;
    this.scenario = scenario;
    this.log = log;
  }

  RegionModel addRegion() {
    RegionModel region =
        new RegionModel(
            scenario.sharedLog() ? new UUID(4, regions.size()) : log, "root.db" + regions.size());
    region.beginIndex = scenario.sharedLog() ? RegionModel.NEVER : 0;
    region.log = log;
    regions.add(region);
    return region;
  }

  void violated(String what) {
    violated(what, null);
  }

  /** Keeps the first violation. */
  void violated(String what, Throwable cause) {
    if (violation == null) {
      world.trace(() -> "VIOLATION: " + what);
      violation = new AssertionError("at " + world.nowMs() + " ms " + what, cause);
    }
  }

  Optional<AssertionError> violation() {
    return Optional.ofNullable(violation);
  }

  List<LogEntryProto> entries() {
    return entries;
  }

  long lastLoadIndex() {
    return lastLoadIndex;
  }

  /** Returns the members of the last change that is complete. */
  Set<Integer> members() {
    return membership.isStable() ? membership.members() : membership.former();
  }

  /** Receives an entry that a node is about to apply. */
  void committed(int node, LogEntryProto entry) {
    if (scenario.replicas() == 1
        && entry.getTerm() == 1
        && membership.all().size() <= 1
        && regions.stream().allMatch(region -> region.values.isEmpty())) {
      // A log whose creation has failed is removed and created again.
      entries.subList((int) Math.min(entry.getIndex(), entries.size()), entries.size()).clear();
    }
    if (entry.getIndex() < entries.size()) {
      if (!entry.equals(entries.get((int) entry.getIndex()))) {
        violated("node " + node + " has another entry " + entry.getIndex() + " than the others");
      }
      return;
    }
    entries.add(entry);
    ByteBuffer bytes = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
    try {
      if (entry.hasConfigurationEntry()) {
        membership = Membership.of(entry);
      } else if (scenario.sharedLog()) {
        for (EntryBatch.Item item : EntryBatch.decode(bytes)) {
          apply(log, entry, item);
        }
      } else {
        apply(entry, regions.get(0), bytes);
      }
    } catch (IOException e) {
      violated("entry " + entry.getIndex() + " cannot be decoded", e);
    }
  }

  /** Like {@link #committed}, for any other log. */
  void committedAfterSplit(int node, UUID group, LogEntryProto entry) {
    if (!splitLogs.containsKey(group)) {
      return;
    }
    LogEntryProto known = splitLogs.get(group).putIfAbsent(entry.getIndex(), entry);
    try {
      if (known != null && !known.equals(entry)) {
        violated("node " + node + " has another entry " + entry.getIndex() + " in " + group);
      } else if (known == null && entry.hasStateMachineLogEntry()) {
        for (EntryBatch.Item item :
            EntryBatch.decode(
                entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())) {
          apply(group, entry, item);
        }
      }
    } catch (IOException e) {
      violated("entry " + entry.getIndex() + " cannot be decoded", e);
    }
  }

  private void apply(UUID group, LogEntryProto entry, EntryBatch.Item item) throws IOException {
    RegionModel region = regions.get((int) item.region().getLeastSignificantBits());
    if (!region.log.equals(group)) {
      return;
    }
    switch (item.kind()) {
      case LEAVE -> {
        region.formerLogs.add(group);
        region.log = region.nextLog;
      }
      case BEGIN -> region.beginIndex = Math.min(region.beginIndex, entry.getIndex());
      case END -> region.endIndex = Math.min(region.endIndex, entry.getIndex());
      case ENTRY -> apply(entry, region, item.bytes());
    }
  }

  private void apply(LogEntryProto at, RegionModel region, ByteBuffer bytes) throws IOException {
    LogEntry entry = LogEntryBytes.decode(bytes);
    world.trace(
        () ->
            "committed "
                + at.getIndex()
                + " of term "
                + at.getTerm()
                + ", "
                + region.database
                + ": "
                + entry);
    if (entry instanceof LogEntry.LoadFile) {
      lastLoadIndex = at.getIndex();
    } else if (entry instanceof LogEntry.ChangeDeferrals) {
      deferrals++;
    } else if (entry instanceof LogEntry.Compact) {
      world.count(ReplicaFault.FILES_MERGED);
    } else if (entry instanceof LogEntry.ExpirePoints) {
      world.count(ReplicaFault.POINTS_EXPIRED);
    } else if (entry instanceof LogEntry.DropUnsent) {
      world.count(ReplicaFault.UNSENT_FILES_DROPPED);
    }
    if (region.exists()) {
      region
          .apply(at.getTerm(), at.getIndex(), entry, scenario.sharedLog())
          .ifPresent(this::violated);
    }
  }

  /** Checks a change of members that the leader has reported as done. */
  void checkMembersCommitted(Set<Integer> members) {
    if (!members().equals(members)) {
      violated("the change to " + members + " has succeeded, but " + members() + " are committed");
    }
  }

  /** Checks what a node tells a peer, which removes the regions that are not listed. */
  void checkListing(SimNode node) {
    long appliedIndex =
        node.host.logs().stream()
            .filter(state -> state.region().equals(log))
            .mapToLong(ReplicaState::appliedIndex)
            .max()
            .orElse(-1);
    List<UUID> listed;
    try {
      listed =
          node.host.sharing(log).regions().stream().map(PeerReplicas.SharedRegion::id).toList();
    } catch (StatusException noListing) {
      return;
    }
    regions.stream()
        .filter(
            region ->
                region.exists()
                    && region.log.equals(log)
                    && region.beginIndex <= appliedIndex
                    && !listed.contains(region.id))
        .forEach(region -> violated("node " + node.id + " does not list " + region.database));
  }
}
