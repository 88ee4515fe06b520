package io.sluice.confignode.senders;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.rpc.ProcessRuling;
import io.sluice.common.rpc.ProcessSighting;
import io.sluice.common.rpc.ProcessVerdict;
import io.sluice.common.rpc.SenderProcessId;
import io.sluice.common.sync.CloneMessages;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides which of the processes that claim to be one DataNode of a sender may send (ADR 77). That
 * process is the <i>holder</i>. Reads no clock. Not thread-safe.
 */
final class ProcessContest {
  /** How long a new process waits for the holder to answer a liveness check. */
  static final long ANSWER_MS_MAX = 1_800;

  private static final int CONTENDERS_MAX = 16;
  private static final long NEVER = Long.MAX_VALUE;

  private final Map<Long, Contender> contenders = new LastUsed<>(CONTENDERS_MAX);

  /** Since when the sightings of this sender are complete. */
  private final long listeningSinceMs;

  private Optional<Contender> holder = Optional.empty();
  private long heldSinceMs;

  private static final class Contender {
    final long firstAliveAtMs;
    final long reportedAtMs;
    final Set<Integer> connectedTo = new HashSet<>();
    ProcessSighting latest;
    long aliveAtMs = Long.MIN_VALUE;
    long heardAtMs = Long.MIN_VALUE;

    /** When it first became the holder. A process that returns displaces a later holder. */
    long seniorityMs = NEVER;

    /** Whether it has run at the same time as a holder, so that it is not that holder's restart. */
    boolean duplicate;

    /** Whether an original has displaced it. That is final, even if another source disagrees. */
    boolean provenCopy;

    Contender(ProcessSighting first, long nowMs) {
      this.latest = first;
      this.firstAliveAtMs = first.getAliveAtMs();
      this.reportedAtMs = nowMs;
    }

    void update(ProcessSighting sighting, int dataNode) {
      latest = sighting;
      aliveAtMs = Math.max(aliveAtMs, sighting.getAliveAtMs());
      heardAtMs = Math.max(heardAtMs, sighting.getHeardAtMs());
      if (sighting.isConnected()) {
        connectedTo.add(dataNode);
      } else {
        connectedTo.remove(dataNode);
      }
    }

    ProcessVerdict verdict(ProcessRuling ruling) {
      return new ProcessVerdict(latest.getId(), ruling);
    }
  }

  ProcessContest(long listeningSinceMs) {
    this.listeningSinceMs = listeningSinceMs;
  }

  /**
   * Records a sighting, and returns the verdict unless the process has disconnected.
   *
   * @param sighting with times on the clock of {@code nowMs}
   * @param dataNode of the receiver, which has reported it
   * @param orders receives a verdict about the holder, which may be connected to any DataNode
   */
  Optional<ProcessVerdict> decide(
      ProcessSighting sighting, int dataNode, long nowMs, Consumer<ProcessVerdict> orders) {
    // A copy that restarts often must not push the holder out of the map.
    holder.ifPresent(present -> contenders.put(present.latest.getId().getNumber(), present));
    Contender process =
        contenders.computeIfAbsent(
            sighting.getId().getNumber(), number -> new Contender(sighting, nowMs));
    process.update(sighting, dataNode);
    if (!sighting.isConnected()) {
      return Optional.empty();
    }
    if (holder.isEmpty()) {
      return Optional.of(decideAlone(process, nowMs));
    }
    return Optional.of(
        holder.get() == process
            ? process.verdict(ProcessRuling.ADMIT)
            : contest(process, holder.get(), nowMs, orders));
  }

  /** A process that was refused must not get in just because it is the first to reconnect. */
  private ProcessVerdict decideAlone(Contender process, long nowMs) {
    ProcessSighting sighting = process.latest;
    if (!sighting.isRefusedBefore() || nowMs - listeningSinceMs >= sighting.getTimeoutMs()) {
      return admit(process, nowMs);
    }
    return process
        .verdict(ProcessRuling.REFUSE)
        .setCause(
            CloneMessages.PREFIX
                + "%s is still refused after a restart of the receiver, which waits %d seconds for the other sender."
                    .formatted(sighting.getAddress(), sighting.getTimeoutMs() / 1_000)
                + CloneMessages.REMEDY);
  }

  private ProcessVerdict contest(
      Contender process, Contender present, long nowMs, Consumer<ProcessVerdict> orders) {
    if (process.aliveAtMs < present.firstAliveAtMs) {
      // Its frames may have been delayed beyond its end. A new connection proves that it runs.
      return outdated(process);
    }
    boolean original = process.latest.isOriginal() && !process.provenCopy;
    if (original || process.seniorityMs < present.seniorityMs) {
      present.duplicate = true;
      present.provenCopy |= original;
      present.seniorityMs = NEVER;
      process.seniorityMs = original ? Long.MIN_VALUE : process.seniorityMs;
      orders.accept(refusal(present, process));
      return admit(process, nowMs);
    }
    process.duplicate |=
        process.latest.isRefusedBefore() || present.aliveAtMs >= process.firstAliveAtMs;
    if (process.duplicate) {
      if (nowMs - present.heardAtMs < present.latest.getTimeoutMs()) {
        return refusal(process, present);
      }
    } else if (!present.connectedTo.isEmpty()
        && nowMs - Math.max(process.reportedAtMs, heldSinceMs) < ANSWER_MS_MAX) {
      orders.accept(present.verdict(ProcessRuling.CHECK));
      return process.verdict(ProcessRuling.WAIT);
    }
    orders.accept(outdated(present));
    return admit(process, nowMs);
  }

  private ProcessVerdict admit(Contender process, long nowMs) {
    holder = Optional.of(process);
    heldSinceMs = nowMs;
    process.seniorityMs = Math.min(process.seniorityMs, nowMs);
    return process.verdict(ProcessRuling.ADMIT);
  }

  private static ProcessVerdict outdated(Contender process) {
    return process
        .verdict(ProcessRuling.RECONNECT)
        .setCause(
            "this connection is outdated, because a later process of the sender has connected");
  }

  private static ProcessVerdict refusal(Contender refused, Contender accepted) {
    SenderProcessId id = refused.latest.getId();
    return refused
        .verdict(ProcessRuling.REFUSE)
        .setCause(
            CloneMessages.PREFIX
                + "%s is refused because %s also runs as DataNode %d of cluster %s."
                    .formatted(
                        refused.latest.getAddress(),
                        accepted.latest.getAddress(),
                        id.getDataNode(),
                        id.getClusterId())
                + CloneMessages.REMEDY);
  }
}
