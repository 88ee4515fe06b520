package io.sluice.confignode.senders;

import io.sluice.common.device.DeviceReport;
import io.sluice.common.device.DeviceReporter;
import io.sluice.common.device.KnownDevices;
import io.sluice.common.device.NodeReadings;
import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A DataNode of an edge with its real watch of devices, on the clock of a {@link WatchedFleet}. */
final class SimulatedNode {
  final int id;
  boolean up = true;

  /** The bytes of all reports and lists. */
  long bytes;

  private final LongSupplier clock;
  private List<PathPattern> scope = List.of(PathPattern.parse("root.**"));
  private NodeReadings readings;
  private DeviceReporter reporter;

  /** Null before the first heartbeat of a connection. */
  private DeviceReport latest;

  SimulatedNode(int id, LongSupplier clock) {
    this.id = id;
    this.clock = clock;
    restart();
  }

  /** Forgets everything. */
  void restart() {
    up = true;
    latest = null;
    readings = new NodeReadings(id, TimePrecision.MILLISECOND, clock::getAsLong, clock::getAsLong);
    select(scope);
  }

  void select(List<PathPattern> patterns) {
    scope = patterns;
    reporter = readings.watchFor(1, patterns);
    readings.updateScopes(selection -> selection);
  }

  NodeReadings readings() {
    return readings;
  }

  /** Stores a row of names and values. */
  void store(String device, long time, Object... columns) {
    List<String> names = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (int i = 0; i < columns.length; i += 2) {
      names.add((String) columns[i]);
      values.add(columns[i + 1]);
    }
    if (up) {
      readings.stored(device, time, names, values);
    }
  }

  boolean hasNews() {
    return latest == null || reporter.isAsked();
  }

  /** Returns what the receiver's DataNode passes on with a heartbeat. */
  ByteBuffer heartbeat() {
    Optional<DeviceReport> report = reporter.next(latest == null);
    latest = report.orElseGet(() -> latest.unchanged());
    ByteBuffer encoded = Fields.encode(latest::write);
    bytes += report.isPresent() ? encoded.remaining() : 0;
    return encoded;
  }

  void receive(ByteBuffer list) {
    bytes += list.remaining();
    try {
      reporter.received(Fields.decode(Fields.bytesOf(list), KnownDevices::read));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
