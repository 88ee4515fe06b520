package io.sluice.sync.receiver.contact;

import io.sluice.common.rpc.ProcessReport;
import io.sluice.common.rpc.ProcessReportResp;
import io.sluice.common.rpc.ProcessRuling;
import io.sluice.common.rpc.ProcessSighting;
import io.sluice.common.rpc.ProcessVerdict;
import io.sluice.common.rpc.SenderProcessId;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.time.MonotonicClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The processes of senders that are connected to this DataNode. Collects what the leading
 * ConfigNode must know of them, and passes its verdicts to their connections (ADR 77). Thread-safe.
 */
public final class ConnectedProcesses {
  private static final Frame.Refused UNDECIDED =
      new Frame.Refused(
          Refusal.UNAVAILABLE,
          "this sender was refused as a copy, and no ConfigNode of the receiver can confirm that the other sender is gone");

  private final MonotonicClock clock;
  private final Map<SenderProcessId, Entry> entries = new HashMap<>();
  private final Set<Entry> unreported = new LinkedHashSet<>();
  private OptionalLong arbiterId = OptionalLong.empty();
  private Runnable reportSoon = this::arbiterUnavailable;

  /** One connection of a process. Its methods must not block or call back. */
  public interface Connection {
    /** Lets the connection continue. */
    void admit();

    /** Ends the connection, which may have been admitted before. */
    void refuse(Frame.Refused refused);

    /** Asks the process whether it is alive, if this is a heartbeat connection. */
    void checkLiveness();
  }

  private static final class Entry {
    final ProcessSighting sighting;
    final Set<Connection> connections = new HashSet<>();
    boolean admitted;

    Entry(ProcessSighting sighting) {
      this.sighting = sighting;
    }

    boolean waits() {
      return !admitted && !connections.isEmpty();
    }

    void admit() {
      if (!admitted) {
        admitted = true;
        connections.forEach(Connection::admit);
      }
    }

    void refuse(Frame.Refused refused) {
      admitted = false;
      connections.forEach(connection -> connection.refuse(refused));
      connections.clear();
    }
  }

  /** Creates a registry that admits every process until {@link #reportWith} is called. */
  public ConnectedProcesses(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Sets what makes the reporter call {@link #take} at once. It must not block. */
  public synchronized void reportWith(Runnable reportSoon) {
    this.reportSoon = reportSoon;
  }

  /**
   * Adds a connection, which is then admitted or refused.
   *
   * @param claim what the connection shows; its {@code aliveAtMs} is the time of the GREETING
   */
  public synchronized void join(ProcessSighting claim, Connection connection) {
    Entry entry = entries.computeIfAbsent(claim.getId(), absent -> new Entry(claim));
    entry.connections.add(connection);
    entry
        .sighting
        .setAddress(claim.getAddress())
        .setRefusedBefore(claim.isRefusedBefore())
        .setOriginal(claim.isOriginal() || entry.sighting.isOriginal());
    answered(entry, claim.getAliveAtMs());
    if (entry.admitted) {
      connection.admit();
    } else {
      reportSoon.run();
    }
  }

  /** Records a heartbeat. */
  public synchronized void heartbeat(SenderProcessId id, HeartbeatInterval interval) {
    Optional.ofNullable(entries.get(id))
        .ifPresent(
            entry -> {
              entry.sighting.setHeardAtMs(clock.nowMs()).setTimeoutMs(interval.timeoutMs());
              unreported.add(entry);
            });
  }

  /** Records the answer to a liveness check that was sent at {@code checkedAtMs}. */
  public synchronized void alive(SenderProcessId id, long checkedAtMs) {
    Optional.ofNullable(entries.get(id)).ifPresent(entry -> answered(entry, checkedAtMs));
    reportSoon.run();
  }

  private void answered(Entry entry, long askedAtMs) {
    entry
        .sighting
        .setAliveAtMs(Math.max(entry.sighting.getAliveAtMs(), askedAtMs))
        .setHeardAtMs(clock.nowMs());
    unreported.add(entry);
  }

  /** Removes a connection that has closed. */
  public synchronized void leave(SenderProcessId id, Connection connection) {
    Entry entry = entries.get(id);
    if (entry != null && entry.connections.remove(connection) && entry.connections.isEmpty()) {
      // At once, so that a process that restarts does not wait for its predecessor's answer.
      unreported.add(entry);
      reportSoon.run();
    }
  }

  /** Returns what has changed since the last call, or empty if no sender is connected. */
  public synchronized Optional<ProcessReport> take(int dataNode) {
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    List<ProcessSighting> sightings = new ArrayList<>();
    for (Entry entry : unreported) {
      sightings.add(new ProcessSighting(entry.sighting.setConnected(!entry.connections.isEmpty())));
      entry.sighting.setOriginal(false);
    }
    forgetDisconnected();
    unreported.clear();
    return Optional.of(new ProcessReport(dataNode, clock.nowMs(), sightings));
  }

  private void forgetDisconnected() {
    List<Entry> gone = unreported.stream().filter(entry -> entry.connections.isEmpty()).toList();
    for (Entry entry : gone) {
      entries.remove(entry.sighting.getId());
      unreported.remove(entry);
    }
  }

  /**
   * Applies the answer to a report, and returns whether a connection still waits for its verdict.
   */
  public synchronized boolean apply(ProcessReportResp answer) {
    if (!arbiterId.equals(OptionalLong.of(answer.getArbiterId()))) {
      arbiterId = OptionalLong.of(answer.getArbiterId());
      unreported.addAll(entries.values());
    }
    for (ProcessVerdict verdict : answer.getVerdicts()) {
      Optional.ofNullable(entries.get(verdict.getId())).ifPresent(entry -> apply(verdict, entry));
    }
    return unreported.stream().anyMatch(Entry::waits);
  }

  private void apply(ProcessVerdict verdict, Entry entry) {
    switch (verdict.getRuling()) {
      case ADMIT -> entry.admit();
      case CHECK -> {
        entry.admit();
        entry.connections.forEach(Connection::checkLiveness);
      }
      case WAIT -> unreported.add(entry);
      case REFUSE, RECONNECT -> {
        Refusal code =
            verdict.getRuling() == ProcessRuling.REFUSE ? Refusal.DUPLICATE : Refusal.SHAKE_AGAIN;
        entry.refuse(new Frame.Refused(code, verdict.getCause()));
        unreported.add(entry);
      }
    }
  }

  /**
   * Decides without a ConfigNode, so that pipes do not depend on one: only known copies are
   * refused. The next report repeats everything.
   */
  public synchronized void arbiterUnavailable() {
    for (Entry entry : entries.values()) {
      if (!entry.admitted && entry.sighting.isRefusedBefore()) {
        entry.refuse(UNDECIDED);
      } else {
        entry.admit();
      }
    }
    unreported.addAll(entries.values());
    forgetDisconnected();
  }
}
