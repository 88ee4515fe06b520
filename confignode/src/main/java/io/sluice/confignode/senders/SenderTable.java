package io.sluice.confignode.senders;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.config.Parameters;
import io.sluice.common.rpc.DeviceOverwrite;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.RefusedPeer;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.RevokeSender;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Sender;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The senders as the leading ConfigNode knows them. Reads no clock. Not thread-safe. */
final class SenderTable {
  private static final Logger LOG = LoggerFactory.getLogger(SenderTable.class);

  private static final int IDS_IN_MESSAGE_MAX = 10;

  static final Comparator<SenderInfo> PROBLEMS_FIRST =
      Comparator.comparingInt((SenderInfo row) -> row.getState().getValue())
          .thenComparing(row -> !row.isSetStatus())
          .thenComparing(row -> row.getPipe().getClusterName())
          .thenComparing(row -> row.getPipe().getName())
          .thenComparing(row -> row.getPipe().getClusterId())
          .thenComparing(SenderInfo::getPeer);

  private final int rowsMax;
  private final NavigableMap<String, TrackedSender> rows = new TreeMap<>();
  private final RefusedPeers refusedPeers = new RefusedPeers();

  /** The warnings that presumed replacements have not got, by the cluster that they replace. */
  private final Map<String, DeviceOverwrite> withheld;

  private Set<UUID> enrolled = Set.of();
  private long listeningSinceMs;
  private boolean full;

  /** The pause that every sender may make. */
  private long limitMsMin = Long.parseLong(Parameters.SENDER_PAUSE_MS_MAX.defaultText());

  SenderTable(Collection<Sender> stored, int rowsMax, long nowMs) {
    this.rowsMax = rowsMax;
    this.withheld = new LastUsed<>(rowsMax);
    this.listeningSinceMs = nowMs;
    stored.forEach(sender -> rows.put(sender.key(), new TrackedSender(sender, nowMs)));
  }

  /**
   * Applies a DataNode's report, and returns what it is to tell senders. The key is a heartbeat
   * channel, or the ID of a cluster whose data connection waits for a decision.
   */
  Map<String, DeviceOverwrite> report(SendersReport report, ClockReading now) {
    for (DeviceOverwrite overwrite : report.getOverwrites()) {
      ofCluster(overwrite.getClusterId()).forEach(row -> row.overwritten(overwrite));
    }
    Map<String, DeviceOverwrite> notices = new HashMap<>();
    for (SenderContact contact : report.getContacts()) {
      TrackedSender row = apply(contact, now.minus(report.getNowMs() - contact.getHeardAtMs()));
      if (row != null) {
        if (contact.isSetDataAtMs()) {
          row.dataArrived(
              now.minus(report.getNowMs() - contact.getDataAtMs()).epochMs(),
              contact.getDatabase(),
              limitMsMin);
        }
        row.takeOverwrite(contact.getChannel(), now.monotonicMs())
            .ifPresent(
                notice -> {
                  notices.put(contact.getChannel(), notice);
                  warnPresumedReplacement(notice.getClusterId());
                });
      }
    }
    for (DeviceOverwrite overwrite : report.getOverwrites()) {
      if (Retirement.mayBeReplaced(
          ofCluster(overwrite.getClusterId()), ofCluster(overwrite.getByClusterId()))) {
        withheld.put(overwrite.getClusterId(), reversed(overwrite));
      } else {
        notices.put(overwrite.getByClusterId(), reversed(overwrite));
      }
    }
    if (!report.getRefused().isEmpty()) {
      addRefused(report, now);
    }
    return notices;
  }

  /** Called when an overwritten cluster turns out to be alive. */
  private void warnPresumedReplacement(String clusterId) {
    DeviceOverwrite warning = withheld.remove(clusterId);
    if (warning != null) {
      ofCluster(warning.getClusterId()).forEach(row -> row.overwritten(warning));
    }
  }

  /** Returns the notice for the cluster that has overwritten the other one's device. */
  private static DeviceOverwrite reversed(DeviceOverwrite overwrite) {
    return new DeviceOverwrite(
        overwrite.getByClusterId(), overwrite.getDevice(), overwrite.getClusterId());
  }

  /** Returns the row of the contact, or null if there is none. */
  private TrackedSender apply(SenderContact contact, ClockReading at) {
    SenderPipe pipe = contact.getPipe();
    String key = Sender.key(pipe.getClusterId(), pipe.getName());
    TrackedSender row = rows.get(key);
    if (!contact.isSetHeardAtMs()) {
      if (row != null) {
        row.closed(contact.getChannel());
      }
    } else if (pipe.getName().isEmpty() || contact.getStatus() == PipeStatus.DROP) {
      // By number, because a new pipe may have taken the name already.
      ofCluster(pipe.getClusterId()).stream()
          .filter(candidate -> candidate.profile().pipeNumber() == pipe.getNumber())
          .filter(candidate -> !candidate.isImpersonatedBy(contact))
          .forEach(found -> found.noticed(Pipe.Status.valueOf(contact.getStatus().name()), at));
    } else if (row != null && row.isImpersonatedBy(contact)) {
      return null;
    } else if (row != null || makeRoom()) {
      row = rows.computeIfAbsent(key, absent -> new TrackedSender(contact, at));
      if (row.heard(contact, at)) {
        refusedPeers.accepted(row);
      }
      row.watchFlow(at);
    }
    return row;
  }

  /** Returns the row that has accepted a contact, after {@link #report} has applied it. */
  Optional<TrackedSender> rowOf(SenderContact contact) {
    SenderPipe pipe = contact.getPipe();
    return Optional.ofNullable(rows.get(Sender.key(pipe.getClusterId(), pipe.getName())))
        .filter(row -> !row.isImpersonatedBy(contact));
  }

  private void addRefused(SendersReport report, ClockReading now) {
    Map<String, List<TrackedSender>> byAddress =
        rows.values().stream()
            .filter(row -> !row.retired() && row.status() != Pipe.Status.DROP)
            .collect(Collectors.groupingBy(row -> row.peer().address()));
    for (RefusedPeer refused : report.getRefused()) {
      refusedPeers.add(
          refused,
          now.minus(report.getNowMs() - refused.getAtMs()),
          byAddress.getOrDefault(refused.getPeer().getAddress(), List.of()));
    }
  }

  private Collection<TrackedSender> ofCluster(String clusterId) {
    return rows.subMap(Sender.key(clusterId, ""), clusterId + Character.MAX_VALUE).values();
  }

  /** Returns whether another row fits, after forgetting the retired rows if necessary. */
  private boolean makeRoom() {
    if (rows.size() >= rowsMax && !full) {
      rows.values().removeIf(TrackedSender::retired);
      full = rows.size() >= rowsMax;
      if (full) {
        LOG.warn(
            "SHOW SENDERS omits new senders because it has reached its limit of {} rows. Remove"
                + " retired senders with DROP SENDER.",
            rowsMax);
      }
    }
    return !full;
  }

  /** Adds a row for each box that has joined and has never been heard, or not before a restore. */
  void expect(Collection<Enrolment> boxes, ClockReading now) {
    enrolled = boxes.stream().map(Enrolment::clusterId).collect(Collectors.toSet());
    for (Enrolment box : boxes) {
      if (ofCluster(box.clusterId().toString()).isEmpty() && makeRoom()) {
        Sender expected = box.asSender(now.epochMs());
        rows.put(expected.key(), new TrackedSender(expected, now.monotonicMs()));
      }
    }
  }

  void allowPauses(long pauseMs) {
    limitMsMin = pauseMs;
  }

  /** Restarts all time-outs, because senders could not have been heard until now. */
  void notListening(long nowMs) {
    listeningSinceMs = nowMs;
  }

  /** Applies the time-outs and hides the rows that have a successor. */
  void advance(long nowMs) {
    rows.values().forEach(row -> row.advance(nowMs, listeningSinceMs));
    refusedPeers.advance(nowMs);
    Retirement.apply(
        rows.values(),
        enrolled,
        (row, successor) ->
            successor
                .watch()
                .succeed(
                    row.watch(),
                    row.profile().clusterId().equals(successor.profile().clusterId()),
                    successor.lastContactMs(),
                    limitMsMin));
    full = full && rows.values().stream().noneMatch(TrackedSender::retired);
  }

  /**
   * Retires the rows of one cluster, and returns them.
   *
   * @param sender its name or id
   * @param pipe the name of one pipe, or empty for all
   */
  List<Sender> drop(String sender, String pipe, Set<UUID> revoked) throws StatusException {
    if (refusedPeers.forget(sender, pipe)
        && ofCluster(sender.toLowerCase(Locale.ROOT)).stream().allMatch(TrackedSender::retired)) {
      return List.of();
    }
    List<TrackedSender> found = find(sender, pipe, row -> !row.retired(), revoked);
    found.forEach(TrackedSender::retire);
    return found.stream().map(TrackedSender::snapshot).toList();
  }

  /**
   * Returns the command that revokes a sender. One that was replaced is found if no other has its
   * name.
   */
  RevokeSender revocation(String sender, Set<UUID> revoked) throws StatusException {
    boolean listed =
        rows.values().stream().anyMatch(row -> !row.retired() && isNamed(row.profile(), sender));
    UUID id =
        find(sender, "", row -> !listed || !row.retired(), revoked).get(0).profile().clusterId();
    return new RevokeSender(
        ofCluster(id.toString()).stream().map(TrackedSender::snapshot).toList(),
        rows.values().stream()
            .filter(row -> !row.retired() && !row.profile().clusterId().equals(id))
            .map(TrackedSender::snapshot)
            .toList());
  }

  /**
   * Returns rows of exactly one cluster. A refused peer makes its name ambiguous, unless it is
   * revoked and therefore not listed.
   */
  private List<TrackedSender> find(
      String sender, String pipe, Predicate<TrackedSender> among, Set<UUID> revoked)
      throws StatusException {
    List<TrackedSender> found =
        rows.values().stream()
            .filter(row -> among.test(row) && isNamed(row.profile(), sender))
            .filter(row -> pipe.isEmpty() || row.profile().pipe().equals(pipe))
            .toList();
    if (found.isEmpty()) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "Sender %s%s does not exist. Use a Name or a ClusterId from SHOW SENDERS."
              .formatted(sender, pipe.isEmpty() ? "" : " with pipe " + pipe));
    }
    List<String> ids =
        Stream.concat(
                found.stream().map(row -> row.profile().clusterId()),
                refusedPeers.clustersNamed(sender, pipe).filter(id -> !revoked.contains(id)))
            .map(UUID::toString)
            .distinct()
            .toList();
    if (ids.size() > 1) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "%d senders have the name %s. Use the ClusterId of one of them, in quotes: %s."
              .formatted(
                  ids.size(),
                  sender,
                  ids.stream().limit(IDS_IN_MESSAGE_MAX).collect(Collectors.joining(", "))));
    }
    return found;
  }

  private static boolean isNamed(Sender.Profile profile, String sender) {
    return (!sender.isEmpty() && profile.clusterName().equals(sender))
        || profile.clusterId().toString().equalsIgnoreCase(sender);
  }

  /** Returns all rows in any order, including the retired ones and the refused peers. */
  List<SenderInfo> unsorted() {
    List<SenderInfo> all = new ArrayList<>(refusedPeers.list());
    for (TrackedSender row : rows.values()) {
      SenderInfo info = SenderConverter.info(row.snapshot());
      all.add(
          row.unconfirmed()
              ? info.setCause("not heard yet since the receiver restarted").setBacklog(null)
              : info);
    }
    return all;
  }

  /** Returns the rows that belong in the metadata, by key. */
  Map<String, Sender> snapshot() {
    Map<String, Sender> snapshot = new HashMap<>();
    rows.forEach((key, row) -> snapshot.put(key, row.snapshot()));
    return snapshot;
  }

  /** Returns the rows by key. */
  Map<String, TrackedSender> tracked() {
    return Collections.unmodifiableMap(rows);
  }

  List<SenderInfo> refusedPeers() {
    return refusedPeers.list();
  }
}
