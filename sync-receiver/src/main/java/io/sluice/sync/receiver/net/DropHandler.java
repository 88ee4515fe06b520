package io.sluice.sync.receiver.net;

import io.sluice.common.sync.Claimant;
import io.sluice.common.sync.DropContent;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.core.ListedDrop;
import io.sluice.sync.receiver.core.SourceState;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.SenderUsers.Act;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats drops that this cluster has lost through a restore (ADR 78). It never creates a database.
 * Used on the session's lane.
 */
record DropHandler(SessionHost host, SenderIdentity identity, String senderAddress) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");
  private static final Frame.DropsMissing DONE = new Frame.DropsMissing(List.of(), "");

  /**
   * An unavailable region is no reason for a refusal, which would also end the sender's heartbeats.
   */
  Frame.FromReceiver answer(Frame.OfDrops frame) {
    try {
      return frame instanceof Frame.Drops list ? missing(list) : repeat((Frame.RepeatDrop) frame);
    } catch (TargetUnavailableException e) {
      return new Frame.DropsMissing(List.of(), "the receiver is unavailable: " + e.getMessage());
    }
  }

  private Frame.FromReceiver missing(Frame.Drops list) throws TargetUnavailableException {
    Map<String, List<TargetRegion>> targets = new HashMap<>();
    List<UUID> missing = new ArrayList<>();
    for (Frame.DropId id : list.drops()) {
      if (!targets.containsKey(id.database())) {
        targets.put(id.database(), targets(id.database()));
      }
      List<TargetRegion> regions = targets.get(id.database());
      SourceState state = read(new Source(list.clusterId(), id.region()), regions);
      var drop = new ListedDrop(list.pipeNumber(), id.index());
      if (regions.stream().anyMatch(target -> drop.isMissingIn(target.id(), state))) {
        Frame.Refused refused = identity.lacking(id.database(), Act.DELETE);
        if (refused != null) {
          return refused;
        }
        missing.add(id.region());
      }
    }
    return new Frame.DropsMissing(missing, "");
  }

  private Frame.FromReceiver repeat(Frame.RepeatDrop frame) throws TargetUnavailableException {
    String database = frame.drop().database();
    var source = new Source(frame.clusterId(), frame.drop().region());
    var drop = new ListedDrop(frame.pipeNumber(), frame.drop().index());
    List<TargetRegion> targets = targets(database);
    SourceState state = read(source, targets);
    List<TargetRegion> lacking =
        targets.stream().filter(target -> drop.isMissingIn(target.id(), state)).toList();
    if (lacking.isEmpty()) {
      return DONE;
    }
    DropContent content;
    try {
      content = DropContent.decode(frame.content());
    } catch (IOException e) {
      return new Frame.Refused(Refusal.PROTOCOL, "cannot read a repeated drop: " + e);
    }
    List<DeviceSeries> series =
        content.series().entrySet().stream()
            .map(device -> new DeviceSeries(device.getKey(), device.getValue()))
            .toList();
    Frame.Refused refused = refusal(database, series);
    if (refused != null) {
      return refused;
    }
    Claimant sender = drop.claimant(content.epochs(), senderAddress);
    if (!identity.owner().accepts(state, sender) || !ListedDrop.isOfSameLog(sender, state)) {
      LOG.warn(
          "{} has deleted database {}, but another user or another copy of that sender has written the data here. The data is kept.",
          senderAddress,
          database);
      return DONE;
    }
    List<SourceState> successors = new ArrayList<>();
    for (UUID region : frame.successors()) {
      successors.add(read(new Source(frame.clusterId(), region), targets));
    }
    for (TargetRegion target : lacking) {
      boolean overtaken =
          successors.stream().anyMatch(successor -> drop.isOvertakenIn(target.id(), successor));
      // Without series, the entry only records that the drop needs no further attention.
      if (!target.deleteSeries(
          source,
          state.positions().get(target.id()),
          drop.position(content.epochs()),
          overtaken ? List.of() : series)) {
        throw new TargetUnavailableException("another session is writing to " + database);
      }
      log(overtaken, database, target);
    }
    return DONE;
  }

  private void log(boolean overtaken, String database, TargetRegion target) {
    if (overtaken) {
      LOG.warn(
          "Region {} may have points of database {}, which {} has deleted. They are kept, because a later database has written to it. Run VERIFY PIPE at the sender, and delete extra rows here.",
          target.id(),
          database,
          senderAddress);
    } else {
      LOG.info(
          "Region {}: repeated the deletion of database {} by {}",
          target.id(),
          database,
          senderAddress);
    }
  }

  /** Returns null if the sender may delete all these series. */
  private Frame.Refused refusal(String database, List<DeviceSeries> series) {
    return series.stream().allMatch(one -> (one.device() + ".").startsWith(database + "."))
        ? identity.lacking(series.stream(), Act.DELETE)
        : new Frame.Refused(
            Refusal.PROTOCOL, "the drop of " + database + " names series of another database");
  }

  private List<TargetRegion> targets(String database) throws TargetUnavailableException {
    Optional<String> existing = host.cluster().existingDatabase(database);
    return existing.isEmpty() ? List.of() : host.cluster().targets(existing.get());
  }

  private static SourceState read(Source source, List<TargetRegion> targets)
      throws TargetUnavailableException {
    return targets.isEmpty() ? SourceState.NONE : new SourceTargets(source, targets).read();
  }
}
