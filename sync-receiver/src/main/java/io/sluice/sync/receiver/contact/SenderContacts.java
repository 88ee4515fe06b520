package io.sluice.sync.receiver.contact;

import io.netty.channel.Channel;
import io.sluice.common.collect.LastUsed;
import io.sluice.common.device.DeviceReport;
import io.sluice.common.device.KnownDevices;
import io.sluice.common.rpc.DeviceOverwrite;
import io.sluice.common.rpc.RefusedPeer;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.value.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Collects observations of senders between two reports. Of each connection, only the latest state
 * is kept, and refused peers cannot displace authenticated ones. Thread-safe.
 */
public final class SenderContacts {
  private static final int CONTACTS_MAX = 20_000;

  /** Keeps a report below the size limit of a call. */
  private static final int REPORTED_MAX = 4_000;

  /** If further reports of devices are dropped, the ConfigNode notices the gap. */
  private static final int DEVICE_REPORTS_MAX = 3;

  private static final int REFUSED_MAX = 200;
  private static final int OVERWRITES_MAX = 1_000;
  private static final int UNRESOLVED_MAX = 1_000;

  private final MonotonicClock clock;
  private final Map<List<?>, SenderContact> contacts = new LastUsed<>(CONTACTS_MAX);
  private final Map<List<?>, RefusedPeer> refused = new LastUsed<>(REFUSED_MAX);
  private final Map<List<?>, DeviceOverwrite> overwrites = new LastUsed<>(OVERWRITES_MAX);
  private final Map<List<?>, Boolean> unresolved = new LastUsed<>(UNRESOLVED_MAX);
  private final Map<String, Channel> channels = new ConcurrentHashMap<>();
  private final WaitingFrames<Frame.Directives> directives = new WaitingFrames<>();
  private final WaitingFrames<Frame.DeviceList> deviceLists = new WaitingFrames<>();
  private volatile boolean reported;

  public SenderContacts(MonotonicClock clock) {
    this.clock = clock;
  }

  long nowMs() {
    return clock.nowMs();
  }

  synchronized void add(SenderContact contact) {
    contacts.merge(key(contact), contact, SenderContacts::merge);
  }

  synchronized void add(RefusedPeer peer) {
    refused.put(key(peer), peer);
  }

  synchronized void add(DeviceOverwrite overwrite) {
    overwrites.put(List.of(overwrite.getClusterId(), overwrite.getByClusterId()), overwrite);
  }

  /** Remembers that a request of an IoTDB sender about this subject was refused. */
  synchronized void awaitResolution(SenderPipe pipe, String subject) {
    unresolved.put(List.of(pipe, subject), true);
  }

  /** Forgets such a refusal, and returns whether there was one. */
  synchronized boolean resolve(SenderPipe pipe, String subject) {
    return !unresolved.isEmpty() && unresolved.remove(List.of(pipe, subject)) != null;
  }

  private static List<?> key(SenderContact contact) {
    return List.of(contact.getChannel(), contact.getPipe());
  }

  private static List<?> key(RefusedPeer peer) {
    return List.of(peer.getPeer(), Optional.ofNullable(peer.getClaimed()));
  }

  private static SenderContact merge(SenderContact earlier, SenderContact later) {
    if (!later.isSetHeardAtMs()) {
      return earlier.setOpen(false);
    }
    if (earlier.isSetAnswers() && earlier.getAnswersSize() <= Outcomes.REQUESTS_MAX) {
      earlier.getAnswers().forEach(later::putToAnswers);
    }
    if (earlier.isSetDevices() && later.isSetDevices()) {
      later.setDevices(
          Stream.concat(
                  earlier.getDevices().stream().distinct().limit(DEVICE_REPORTS_MAX),
                  later.getDevices().stream())
              .toList());
    }
    return earlier.isSetDataAtMs() && !later.isSetDataAtMs()
        ? later.setDataAtMs(earlier.getDataAtMs())
        : later;
  }

  void opened(String id, Channel channel) {
    channels.put(id, channel);
  }

  void closed(String id, Channel channel) {
    channels.remove(id, channel);
  }

  /** Returns whether somebody takes the observations and answers them with {@link #tell}. */
  boolean reported() {
    return reported;
  }

  /** Removes and returns the oldest observations, if there are any. */
  public synchronized Optional<SendersReport> take() {
    return take(REPORTED_MAX);
  }

  private Optional<SendersReport> take(int contactsMax) {
    reported = true;
    if (contacts.isEmpty() && refused.isEmpty() && overwrites.isEmpty()) {
      return Optional.empty();
    }
    var report =
        new SendersReport(
            clock.nowMs(),
            contacts.values().stream().limit(contactsMax).toList(),
            new ArrayList<>(refused.values()),
            new ArrayList<>(overwrites.values()));
    report.getContacts().forEach(contact -> contacts.remove(key(contact)));
    refused.clear();
    overwrites.clear();
    return Optional.of(report);
  }

  /** Keeps a report that could not be delivered for the next {@link #take}. */
  public synchronized void putBack(SendersReport report) {
    Optional<SendersReport> later = take(CONTACTS_MAX);
    addAll(report);
    later.ifPresent(this::addAll);
  }

  private void addAll(SendersReport report) {
    report.getContacts().forEach(this::add);
    report.getRefused().forEach(this::add);
    report.getOverwrites().forEach(this::add);
  }

  /** Tells a sender that another one has written its device, if it is still connected. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
  public void tell(String channelId, DeviceOverwrite overwrite) {
    Channel channel = channels.get(channelId);
    if (channel != null) {
      channel.writeAndFlush(
          new ContactRecorder.Confirmed(
              new Frame.Shared(overwrite.getDevice(), UUID.fromString(overwrite.getByClusterId()))),
          channel.voidPromise());
    }
  }

  /** Sends a sender its open directives, now or with the answer to its next heartbeat. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
  public void direct(SenderContact contact, List<Directive> open) {
    var frame = new Frame.Directives(open);
    // The connection may be closing, so the directives wait in any case.
    directives.put(contact, WaitingFrames.ANY_NODE, frame, clock.nowMs());
    Channel channel = channels.get(contact.getChannel());
    if (channel != null) {
      channel.writeAndFlush(frame);
    }
  }

  Optional<Frame.Directives> takeDirectives(SenderContact contact) {
    return directives.take(contact, WaitingFrames.ANY_NODE, clock.nowMs());
  }

  /**
   * Sends a DataNode of a sender the known devices, now or with the answer to its next heartbeat.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
  public void list(SenderContact contact, KnownDevices known) {
    var frame = new Frame.DeviceList(known);
    Channel channel = channels.get(contact.getChannel());
    if (channel != null) {
      channel.writeAndFlush(frame);
    } else {
      int node =
          Fields.decode(Fields.bytesOf(contact.getDevices().get(0)), DeviceReport::read).node();
      deviceLists.put(contact, node, frame, clock.nowMs());
    }
  }

  Optional<Frame.DeviceList> takeDevices(SenderContact contact, DeviceReport report) {
    return deviceLists.take(contact, report.node(), clock.nowMs());
  }
}
