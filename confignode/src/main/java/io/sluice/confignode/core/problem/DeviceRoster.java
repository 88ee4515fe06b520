package io.sluice.confignode.core.problem;

import io.sluice.common.device.DeviceEntry;
import io.sluice.common.device.DeviceEntry.State;
import io.sluice.common.device.DeviceReport;
import io.sluice.common.device.KnownDevices;
import io.sluice.common.device.ListedDevice;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.time.RetryDelay;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.ProblemMemo.Devices.Node;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The receiver's list of the watched devices of one sender. The package {@code
 * io.sluice.common.device} explains its terms and its invariant. Times are in epoch milliseconds.
 * Not thread-safe.
 */
public final class DeviceRoster {
  private static final long RETRY_MS_MAX = 3_600_000;
  private static final ByteBuffer NO_ENTRIES = ByteBuffer.allocate(0);

  private final String sender;
  private final Map<Integer, Reporter> reporters = new TreeMap<>();
  private long limitMsMin;
  private long listeningSinceMs;
  private long replacedMs;
  private int devices;
  private int quiet;
  private ByteBuffer entries = NO_ENTRIES;

  /** The time of the latest report. */
  private long heardMs;

  private boolean full;

  /** The number of entries when they were last read or written. */
  private int size;

  /** Null if it is outdated. */
  private ProblemMemo.Devices memo;

  /** One DataNode of the sender. */
  private static final class Reporter {
    final int bit;

    /** 0 if it needs the list. */
    long serial;

    long heardMs;

    /** Whether its latest report has continued the list. */
    boolean current;

    /** How long the list that it was last sent may take; 0 if it has answered. */
    long retryMs;

    long listedMs;

    Reporter(int bit, long serial) {
      this.bit = bit;
      this.serial = serial;
    }
  }

  /**
   * The circumstances of a report.
   *
   * @param timeoutMs after this time without a report, a DataNode is presumed to be down
   * @param hasRoom whether the receiver has memory for further entries
   */
  public record Contact(long nowMs, long timeoutMs, long limitMsMin, boolean hasRoom) {}

  public DeviceRoster(String sender) {
    this.sender = sender;
  }

  /** Continues with a stored list of this or another pipe of the same cluster. */
  public void restore(ProblemMemo.Devices stored) {
    reporters.clear();
    boolean own = stored.sender().equals(sender);
    for (Node node : stored.nodes()) {
      reporters.put(node.id(), new Reporter(node.bit(), own ? node.serial() : 0));
    }
    limitMsMin = stored.limitMsMin();
    listeningSinceMs = stored.listeningSinceMs();
    replacedMs = stored.replacedMs();
    devices = stored.devices();
    quiet = stored.quiet();
    entries = stored.entries();
    memo = null;
  }

  /** Expects the devices of a cluster that this sender has replaced. */
  public void takeOver(ProblemMemo.Devices predecessor, long nowMs) {
    restore(predecessor);
    forget(Set.copyOf(reporters.keySet()), nowMs);
    listeningSinceMs = nowMs;
    replacedMs = nowMs;
  }

  /**
   * Applies the reports of one heartbeat, and returns the list if their DataNode needs it.
   *
   * @param serials provides numbers that no earlier list of this sender has had
   */
  public Optional<KnownDevices> report(
      List<DeviceReport> reports, Contact contact, LongSupplier serials) {
    DeviceReport last = reports.get(reports.size() - 1);
    Reporter reporter = heard(last.node(), contact);
    if (reporter == null) {
      return Optional.empty();
    }
    if (contact.limitMsMin() != limitMsMin) {
      limitMsMin = contact.limitMsMin();
      reporters.values().forEach(this::needsList);
    }
    for (DeviceReport report : reports) {
      if (reporter.serial != 0
          && report.node() == last.node()
          && report.serial() == reporter.serial + 1) {
        apply(report, reporter, contact);
      }
    }
    reporter.current = reporter.serial != 0 && last.serial() == reporter.serial;
    if (reporter.current) {
      reporter.retryMs = 0;
      return Optional.empty();
    }
    return list(reporter, last.serial() == 0, contact, serials);
  }

  /** Returns null if the sender has too many DataNodes. */
  private Reporter heard(int node, Contact contact) {
    if (Math.abs(contact.nowMs() - heardMs) > contact.timeoutMs()) {
      // After an outage, every node gets the time to be heard again.
      reporters.values().forEach(reporter -> reporter.heardMs = contact.nowMs());
    }
    heardMs = contact.nowMs();
    Set<Integer> gone = new HashSet<>();
    int used = 0;
    for (Map.Entry<Integer, Reporter> other : reporters.entrySet()) {
      used |= other.getValue().bit;
      if (other.getKey() != node && heardMs - other.getValue().heardMs > contact.timeoutMs()) {
        gone.add(other.getKey());
      }
    }
    if (!gone.isEmpty()) {
      forget(gone, heardMs);
    }
    if (!reporters.containsKey(node) && used != -1) {
      reporters.put(node, new Reporter(Integer.lowestOneBit(~used), 0));
    }
    Reporter reporter = reporters.get(node);
    if (reporter != null) {
      reporter.heardMs = heardMs;
    }
    return reporter;
  }

  private void forget(Set<Integer> nodes, long nowMs) {
    int bits = nodes.stream().mapToInt(node -> reporters.remove(node).bit).sum();
    NavigableMap<String, ListedDevice> all = load();
    all.replaceAll((key, one) -> one.without(bits, nowMs));
    all.values().removeIf(Objects::isNull);
    store(all);
  }

  private void needsList(Reporter reporter) {
    reporter.serial = 0;
    reporter.retryMs = 0;
    reporter.current = false;
    memo = null;
  }

  private void apply(DeviceReport report, Reporter reporter, Contact contact) {
    List<DeviceEntry> changes = report.decoded();
    if (changes.isEmpty()) {
      // The serial then shows a gap.
      return;
    }
    NavigableMap<String, ListedDevice> all = load();
    int weight = all.values().stream().mapToInt(one -> one.entry().weight()).sum();
    boolean added = false;
    full &= !contact.hasRoom() || weight > DeviceEntry.WEIGHT_MAX * 9 / 10;
    for (DeviceEntry change : changes) {
      if (all.containsKey(change.key())) {
        boolean removed =
            all.compute(
                    change.key(),
                    (key, one) -> one.after(change, reporter.bit, heardMs, limitMsMin))
                == null;
        weight -= removed ? change.weight() : 0;
      } else if (change.state() != State.RETIRED) {
        boolean fits =
            contact.hasRoom()
                && weight + change.weight() <= DeviceEntry.WEIGHT_MAX
                && (change.isDevice() || all.containsKey(change.deviceKey()));
        if (fits) {
          int nodes = change.state() == State.DELIVERING ? reporter.bit : 0;
          all.put(change.key(), new ListedDevice(change, nodes, heardMs - change.quietMs()));
          weight += change.weight();
        }
        added |= fits;
        full |= !fits;
      }
      replacedMs = change.state() == State.DELIVERING ? 0 : replacedMs;
    }
    reporter.serial = report.serial();
    store(all);
    if (added) {
      // A client can move to another DataNode, which must then know its devices.
      reporters.values().stream()
          .filter(other -> other.bit != reporter.bit)
          .forEach(this::needsList);
    }
  }

  private Optional<KnownDevices> list(
      Reporter reporter, boolean restarted, Contact contact, LongSupplier serials) {
    if (reporter.retryMs > 0 && Math.abs(heardMs - reporter.listedMs) < reporter.retryMs) {
      return Optional.empty();
    }
    // A repeated list keeps its serial, because the previous one may still be under way.
    reporter.serial = reporter.retryMs == 0 ? serials.getAsLong() : reporter.serial;
    reporter.retryMs =
        new RetryDelay(contact.timeoutMs(), Math.max(contact.timeoutMs(), RETRY_MS_MAX))
            .following(reporter.retryMs);
    reporter.listedMs = heardMs;
    listeningSinceMs = restarted ? heardMs : listeningSinceMs;
    memo = null;
    List<DeviceEntry> known = load().values().stream().map(one -> one.at(reporter.bit)).toList();
    return Optional.of(new KnownDevices(reporter.serial, limitMsMin, DeviceEntry.encode(known)));
  }

  /**
   * Retires the quiet devices and series whose paths here the patterns cover. Returns whether there
   * were any.
   */
  public boolean retire(List<PathPattern> patterns, PathPrefix prefix) {
    List<String> above = PathPattern.split(prefix.toString());
    if (quiet == 0
        || patterns.stream()
            .noneMatch(
                pattern -> pattern.couldMatchBelow(above) || Expectations.covers(pattern, above))) {
      return false;
    }
    NavigableMap<String, ListedDevice> all = load();
    int nodes = reporters.values().stream().mapToInt(reporter -> reporter.bit).sum();
    Set<String> retired = new HashSet<>();
    for (ListedDevice one : all.values()) {
      List<String> path = PathPattern.split(prefix.map(one.entry().path()));
      if (retired.contains(one.entry().deviceKey())
          || (one.isQuiet()
              && patterns.stream().anyMatch(pattern -> Expectations.covers(pattern, path)))) {
        retired.add(one.entry().key());
      }
    }
    for (String key : retired) {
      all.compute(
          key,
          (same, one) ->
              nodes == 0 ? null : new ListedDevice(one.entry().with(State.RETIRED, 0), nodes, 0));
    }
    if (!retired.isEmpty()) {
      store(all);
      reporters.values().forEach(this::needsList);
    }
    return !retired.isEmpty();
  }

  NavigableMap<String, ListedDevice> load() {
    NavigableMap<String, ListedDevice> all = ListedDevice.decode(entries);
    size = all.size();
    return all;
  }

  /** Returns about how many entries there are. Each takes a byte or two. */
  int size() {
    return size == 0 ? entries.remaining() : size;
  }

  /** Replaces the entries. A series does not outlive its device. */
  void store(Map<String, ListedDevice> all) {
    all.values().removeIf(one -> !all.containsKey(one.entry().deviceKey()));
    devices = (int) all.values().stream().filter(ListedDevice::isWatchedDevice).count();
    quiet = (int) all.values().stream().filter(ListedDevice::isQuiet).count();
    size = all.size();
    entries = all.isEmpty() ? NO_ENTRIES : ListedDevice.encode(all.values());
    memo = null;
  }

  /** Returns the time up to which the list is known to be true; 0 if it may be outdated. */
  long confirmedMs() {
    return reporters.values().stream().allMatch(reporter -> reporter.current) ? heardMs : 0;
  }

  /** Returns whether entries were left out for lack of room. */
  public boolean isFull() {
    return full;
  }

  /** Returns what the next leader needs. It is the same object until something changes. */
  public ProblemMemo.Devices memo() {
    if (memo == null) {
      List<Node> nodes = new ArrayList<>();
      reporters.forEach((id, reporter) -> nodes.add(new Node(id, reporter.bit, reporter.serial)));
      memo =
          new ProblemMemo.Devices(
              sender,
              List.copyOf(nodes),
              limitMsMin,
              listeningSinceMs,
              replacedMs,
              devices,
              quiet,
              entries);
    }
    return memo;
  }
}
