package io.sluice.confignode.senders;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.rpc.DeviceOverwrite;
import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.Sender.State;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One row of the table, with the connections from which its state follows. Not thread-safe. */
final class TrackedSender {
  /** An idle sender without heartbeats connects every 11 minutes. */
  static final long TIMEOUT_WITHOUT_HEARTBEATS_MS = 900_000;

  /** A sender has one heartbeat connection for each of its DataNodes. */
  private static final int CONNECTIONS_MAX = 64;

  /** Connections that are this much later than their interval do not count towards the backlog. */
  private static final long LATE_MS = 5_000;

  private final long firstContactMs;
  private final Map<String, Connection> connections = new LastUsed<>(CONNECTIONS_MAX);

  private Sender.Profile profile;
  private Sender.Peer peer;
  private Pipe.Status status = Pipe.Status.RUNNING;
  private boolean retired;
  private long lastContactMs;
  private long lastDataMs;

  /** The monotonic time of the last contact, or of the start of this leader if there was none. */
  private long heardAtMs;

  /** When a connection was last accepted for the first time. */
  private long connectedAtMs = Long.MIN_VALUE;

  private boolean heardByThisLeader;
  private boolean silent;

  private State reportedState = State.ONLINE;
  private String reportedCause = "";
  private Sender.Backlog backlog;
  private SenderWatch watch;

  /** Whether this leader has accepted a connection that describes the sender. */
  private boolean described;

  /** Null unless the receiver has refused the sender recently. */
  private Refusal refusal;

  /** Null unless the sender is to be told that another one has written its device. */
  private Overwrite overwrite;

  private record Connection(SenderContact latest, long heardAtMs) {}

  /** A refusal of one data connection, or of the whole sender if {@code channel} is null. */
  private record Refusal(String cause, String channel, long atMs) {}

  private static final class Overwrite {
    final DeviceOverwrite notice;
    final Set<String> toldChannels = new HashSet<>();
    long firstToldAtMs;

    Overwrite(DeviceOverwrite notice) {
      this.notice = notice;
    }
  }

  /** Creates the row of a sender that is about to be {@link #heard} for the first time. */
  TrackedSender(SenderContact contact, ClockReading at) {
    profile = SenderConverter.profile(contact.getPipe());
    peer = SenderConverter.peer(contact.getPeer());
    firstContactMs = at.epochMs();
    watch = newWatch();
  }

  /** Restores a stored row. It keeps its state until the sender is heard or times out. */
  TrackedSender(Sender stored, long nowMs) {
    profile = stored.profile();
    peer = stored.peer();
    status = stored.status();
    retired = stored.retired();
    firstContactMs = stored.activity().firstContactMs();
    lastContactMs = stored.activity().lastContactMs();
    lastDataMs = stored.activity().lastDataMs();
    backlog = stored.activity().backlog();
    heardAtMs = nowMs;
    watch = newWatch();
    switch (stored.state()) {
      case SILENT -> silent = true;
      case REFUSED -> refusal = new Refusal(stored.cause(), null, nowMs);
      case BEHIND, ONLINE -> {
        reportedState = status == Pipe.Status.RUNNING ? stored.state() : State.ONLINE;
        reportedCause = status == Pipe.Status.RUNNING ? stored.cause() : "";
      }
    }
  }

  private SenderWatch newWatch() {
    return new SenderWatch(Sender.key(profile.clusterId().toString(), profile.pipe()));
  }

  /** Whether another user claims this cluster ID for another pipe while the sender is connected. */
  boolean isImpersonatedBy(SenderContact contact) {
    String user = contact.getPeer().getUser();
    long createdAtMs = contact.getPipe().getCreatedAtMs();
    return !connections.isEmpty()
        && !user.isEmpty()
        && !peer.user().isEmpty()
        && !user.equals(peer.user())
        && (createdAtMs == 0 || createdAtMs != profile.pipeCreatedAtMs());
  }

  /** Records a contact, and returns whether it is the first one of an accepted connection. */
  boolean heard(SenderContact contact, ClockReading at) {
    if (!heardByThisLeader || at.monotonicMs() > heardAtMs) {
      heardAtMs = at.monotonicMs();
      lastContactMs = at.epochMs();
    }
    heardByThisLeader = true;
    silent = false;
    boolean heartbeat = contact.getPipe().getHeartbeatIntervalSeconds() > 0;
    // Only the data connections of 0.1.0 and 0.2.0 have a version. Such a sender was rolled back.
    boolean rolledBack = !contact.getPeer().getVersion().isEmpty() && connections.isEmpty();
    if (!heartbeat && sendsHeartbeats() && !rolledBack) {
      return false;
    }
    if (heartbeat != sendsHeartbeats()) {
      connections.clear();
    }
    retired = false;
    profile = SenderConverter.profile(contact.getPipe());
    peer = SenderConverter.peer(contact.getPeer());
    if (contact.isSetRefusal()) {
      connections.remove(contact.getChannel());
      status = status == Pipe.Status.DROP ? Pipe.Status.RUNNING : status;
      String channel = heartbeat ? null : contact.getChannel();
      refusal = new Refusal(contact.getRefusal(), channel, at.monotonicMs());
      return false;
    }
    return accepted(contact, at.monotonicMs());
  }

  private boolean accepted(SenderContact contact, long atMs) {
    status = Pipe.Status.valueOf(contact.getStatus().name());
    if (refusal != null
        && (sendsHeartbeats()
            || refusal.channel() == null
            || refusal.channel().equals(contact.getChannel()))) {
      refusal = null;
    }
    described = true;
    boolean first = connections.put(contact.getChannel(), new Connection(contact, atMs)) == null;
    connectedAtMs = first ? atMs : connectedAtMs;
    summarizeHeartbeats(atMs);
    if (!contact.isOpen()) {
      closed(contact.getChannel());
    }
    return first;
  }

  /** Takes the worst state and the total backlog of the sender's DataNodes. */
  private void summarizeHeartbeats(long atMs) {
    reportedState = State.ONLINE;
    reportedCause = "";
    backlog = null;
    if (!sendsHeartbeats()) {
      watch.heartbeats(List.of(), snapshot(), timeoutMs());
      return;
    }
    List<SenderContact> heartbeats =
        connections.values().stream()
            .filter(connection -> atMs - connection.heardAtMs() <= interval().ms() + LATE_MS)
            .map(Connection::latest)
            .toList();
    for (SenderContact heartbeat : heartbeats) {
      State state = State.valueOf(heartbeat.getState().name());
      if (state.compareTo(reportedState) < 0
          || (state == reportedState && reportedCause.isEmpty())) {
        reportedState = state;
        reportedCause = heartbeat.getCause();
      }
    }
    if (heartbeats.stream().allMatch(SenderContact::isSetBacklog)) {
      List<SenderBacklog> parts = heartbeats.stream().map(SenderContact::getBacklog).toList();
      backlog =
          new Sender.Backlog(
              parts.stream().mapToLong(SenderBacklog::getBytes).sum(),
              parts.stream().mapToLong(SenderBacklog::getUnsealedRows).sum(),
              parts.stream().mapToLong(SenderBacklog::getSeconds).max().orElse(0),
              parts.stream()
                  .mapToLong(
                      part -> part.isSetLiveSeconds() ? part.getLiveSeconds() : part.getSeconds())
                  .max()
                  .orElse(0));
    }
    watch.heartbeats(heartbeats, snapshot(), timeoutMs());
  }

  /** Follows {@link #heard}. */
  void watchFlow(ClockReading at) {
    watch.contact(snapshot(), at, sendsHeartbeats() ? interval().ms() + LATE_MS : timeoutMs());
  }

  void dataArrived(long epochMs, String database, long limitMsMin) {
    lastDataMs = epochMs;
    watch.pointsArrived(database, epochMs, limitMsMin);
  }

  SenderWatch watch() {
    return watch;
  }

  /** Returns whether the sender's latest report of its problems still holds. */
  boolean isDescribed() {
    return described && !silent && refusal == null;
  }

  void closed(String channel) {
    connections.remove(channel);
  }

  /** Records a STOP or DROP notice. Heartbeats report a stop themselves, and in order. */
  void noticed(Pipe.Status told, ClockReading at) {
    if (told == Pipe.Status.DROP || (!sendsHeartbeats() && status != Pipe.Status.DROP)) {
      status = told;
      lastContactMs = at.epochMs();
      silent = false;
      refusal = null;
      connections.clear();
    }
  }

  /** Explains the absence of a sender by a refusal of a peer that is probably this sender. */
  void refused(String cause, long atMs) {
    refusal = new Refusal(cause, null, atMs);
  }

  void overwritten(DeviceOverwrite notice) {
    overwrite = new Overwrite(notice);
  }

  /** Returns what a heartbeat connection has not been told yet. */
  Optional<DeviceOverwrite> takeOverwrite(String channel, long nowMs) {
    if (overwrite == null || !sendsHeartbeats() || !connections.containsKey(channel)) {
      return Optional.empty();
    }
    if (overwrite.toldChannels.isEmpty()) {
      overwrite.firstToldAtMs = nowMs;
    } else if (nowMs - overwrite.firstToldAtMs > interval().ms() + LATE_MS) {
      overwrite = null;
      return Optional.empty();
    }
    return overwrite.toldChannels.add(channel) ? Optional.of(overwrite.notice) : Optional.empty();
  }

  /**
   * Applies the time-outs.
   *
   * @param listeningSinceMs silence before this time is the receiver's fault and does not count
   */
  void advance(long nowMs, long listeningSinceMs) {
    connections.values().removeIf(connection -> nowMs - connection.heardAtMs() > timeoutMs());
    boolean expected = sendsHeartbeats() || status == Pipe.Status.RUNNING;
    silent |= expected && nowMs - Math.max(heardAtMs, listeningSinceMs) > timeoutMs();
    if (refusal != null
        && nowMs - Math.max(refusal.atMs(), listeningSinceMs) > RefusedPeers.KEPT_MS) {
      refusal = null;
    }
  }

  private boolean sendsHeartbeats() {
    return profile.heartbeatIntervalSeconds() > 0;
  }

  private HeartbeatInterval interval() {
    return new HeartbeatInterval(profile.heartbeatIntervalSeconds());
  }

  long timeoutMs() {
    return sendsHeartbeats() ? interval().timeoutMs() : TIMEOUT_WITHOUT_HEARTBEATS_MS;
  }

  /** Returns whether the sender is known to have no accepted connection. */
  boolean disconnected() {
    return connections.isEmpty() && (heardByThisLeader || state().compareTo(State.SILENT) <= 0);
  }

  boolean connectedAfter(long atMs) {
    return connectedAtMs > atMs;
  }

  void retire() {
    watch = retired ? watch : newWatch();
    retired = true;
  }

  boolean retired() {
    return retired;
  }

  Sender.Profile profile() {
    return profile;
  }

  Sender.Peer peer() {
    return peer;
  }

  Pipe.Status status() {
    return status;
  }

  long firstContactMs() {
    return firstContactMs;
  }

  long lastContactMs() {
    return lastContactMs;
  }

  State state() {
    if (status == Pipe.Status.DROP) {
      return State.SILENT;
    } else if (refusal != null) {
      return State.REFUSED;
    } else if (silent) {
      return State.SILENT;
    }
    return status == Pipe.Status.STOP ? State.BEHIND : reportedState;
  }

  private String cause() {
    if (status == Pipe.Status.DROP) {
      return "the pipe was dropped at the sender";
    } else if (refusal != null) {
      return refusal.cause();
    } else if (silent) {
      return "no contact for more than " + timeoutMs() / 1_000 + " seconds";
    }
    return status == Pipe.Status.STOP ? "the pipe is stopped at the sender" : reportedCause;
  }

  /**
   * Returns whether the state is only what an earlier leader has stored. Points can precede a
   * heartbeat.
   */
  boolean unconfirmed() {
    return !described && state() == State.ONLINE;
  }

  Sender snapshot() {
    var activity = new Sender.Activity(firstContactMs, lastContactMs, lastDataMs, backlog);
    return new Sender(profile, peer, status, state(), cause(), activity, retired);
  }
}
