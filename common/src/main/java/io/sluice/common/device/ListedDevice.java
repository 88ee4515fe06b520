package io.sluice.common.device;

import io.sluice.common.device.DeviceEntry.State;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What the receiver knows about a watched device or series. Times are in epoch milliseconds.
 *
 * @param entry it is delivering if it is at any DataNode
 * @param nodes the bits of the DataNodes at which it is delivering. If it is retired, those that
 *     have yet to forget it.
 * @param sinceMs when it began to deliver, or its last reading if it is quiet
 * @param incident shared by those that have stopped together; 0 unless it has stopped
 * @param stoppedMs the beginning of its incident
 */
public record ListedDevice(
    DeviceEntry entry, int nodes, long sinceMs, int incident, long stoppedMs) {
  private static final int PLAIN_BYTES_MAX = 4 * DeviceEntry.WEIGHT_MAX;

  public ListedDevice(DeviceEntry entry, int nodes, long sinceMs) {
    this(entry.with(entry.state(), 0), nodes, sinceMs, 0, 0);
  }

  public boolean isQuiet() {
    return entry.state().isQuiet();
  }

  public boolean isRetired() {
    return entry.state() == State.RETIRED;
  }

  public boolean isWatchedDevice() {
    return entry.isDevice() && entry.state().isWatched();
  }

  public boolean isStopped() {
    return incident != 0;
  }

  public ListedDevice in(int otherIncident, long otherStoppedMs) {
    return new ListedDevice(entry, nodes, sinceMs, otherIncident, otherStoppedMs);
  }

  /** Applies a change that a DataNode reports. Returns null if the entry is to be removed. */
  public ListedDevice after(DeviceEntry change, int node, long nowMs, long limitMsMin) {
    if (change.state() == State.DELIVERING) {
      return entry.state() == State.DELIVERING
          ? new ListedDevice(change, nodes | node, sinceMs)
          : new ListedDevice(change, node, nowMs);
    } else if (change.state() == State.LEARNING) {
      return entry.state().isWatched() ? this : new ListedDevice(change, 0, sinceMs);
    } else if (change.state() == State.RETIRED) {
      return isRetired() ? without(node, nowMs) : null;
    } else if (isQuiet()) {
      long lastMs = nowMs - change.quietMs();
      boolean deliveredMeanwhile = change.quietMs() > 0 && lastMs > sinceMs + limitMsMin;
      return deliveredMeanwhile
          ? new ListedDevice(change, 0, lastMs)
          : new ListedDevice(change.with(change.state(), 0), 0, sinceMs, incident, stoppedMs);
    } else if (isRetired()) {
      return this;
    }
    return (nodes & ~node) == 0
        ? new ListedDevice(change, 0, nowMs - change.quietMs())
        : without(node, nowMs);
  }

  /** Returns the entry without some DataNodes, or null if it is then forgotten. */
  public ListedDevice without(int gone, long nowMs) {
    int left = nodes & ~gone;
    if (left != 0 || nodes == 0) {
      return new ListedDevice(entry, left, sinceMs, incident, stoppedMs);
    }
    return isRetired() ? null : new ListedDevice(entry.with(State.SILENT, 0), 0, nowMs);
  }

  /** Returns the entry as one DataNode is to continue with it. */
  public DeviceEntry at(int node) {
    return entry.state() == State.DELIVERING && (nodes & node) == 0
        ? entry.with(State.SILENT, 0)
        : entry;
  }

  public static ByteBuffer encode(Collection<ListedDevice> all) {
    return Fields.compress(
        out -> {
          DeviceEntry.write(out, all.stream().map(ListedDevice::entry).toList());
          for (ListedDevice one : all) {
            out.writeInt(one.nodes);
            out.writeLong(one.sinceMs);
            out.writeInt(one.incident);
            out.writeLong(one.stoppedMs);
          }
        });
  }

  /** Returns the entries by key, so that the series of a device follow it. */
  public static NavigableMap<String, ListedDevice> decode(ByteBuffer bytes) {
    NavigableMap<String, ListedDevice> all = new TreeMap<>();
    if (!bytes.hasRemaining()) {
      return all;
    }
    try {
      DataInput in = Fields.decompress(bytes, PLAIN_BYTES_MAX);
      for (DeviceEntry entry : DeviceEntry.read(in)) {
        all.put(
            entry.key(),
            new ListedDevice(entry, in.readInt(), in.readLong(), in.readInt(), in.readLong()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }
}
