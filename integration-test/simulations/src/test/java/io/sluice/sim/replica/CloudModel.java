package io.sluice.sim.replica;

import io.sluice.sim.replica.PointFiles.PointKey;
import io.sluice.sync.sender.port.SourceRegion;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** The pipe's receiver. It applies a changeset only at the position that the sender expects. */
final class CloudModel {
  boolean reachable = true;

  private final ReplicaTruth truth;
  private final Map<UUID, Target> targets = new HashMap<>();

  /** What has arrived of one region. */
  static final class Target {
    final SortedMap<PointKey, Long> points = new TreeMap<>();
    long position;
    private long epoch;
    private long session;
  }

  CloudModel(ReplicaTruth truth) {
    this.truth = truth;
  }

  Target target(UUID region) {
    return targets.computeIfAbsent(region, first -> new Target());
  }

  /** Begins a session, and returns its number unless the sender is a deposed leader. */
  OptionalLong handshake(SourceRegion source) {
    Target target = target(source.id());
    if (target.position > source.logEnd()) {
      return OptionalLong.empty();
    }
    if (target.position > 0 && source.epochs().numberAt(target.position) != target.epoch) {
      truth.violated(
          "position "
              + target.position
              + " of "
              + source.database()
              + " has changed its epoch, as if a backup had been restored");
    }
    return OptionalLong.of(++target.session);
  }

  /** Returns whether the changeset belongs to the current session and has been applied. */
  boolean apply(
      UUID region,
      long session,
      long end,
      long epoch,
      Consumer<SortedMap<PointKey, Long>> changeset) {
    Target target = target(region);
    if (!reachable || session != target.session) {
      return false;
    }
    changeset.accept(target.points);
    target.position = end;
    target.epoch = epoch;
    return true;
  }
}
