package io.sluice.datanode.mqtt.outage;

import io.sluice.storage.point.SeriesKey;

/** What the node remembers about a series that MQTT messages have written. */
final class Track {
  static final long NOT_AWAITED = Long.MAX_VALUE;

  final SeriesKey name;

  /** The source of its latest value. */
  Publisher publisher;

  /** Whether that value came with QoS 1 or 2. */
  boolean queued;

  /** The outage that has ended that value; null while it holds. */
  Outage outage;

  /** The timestamp and the hash of that value, if this process has stored it. */
  long time = Long.MIN_VALUE;

  long valueHash;

  /** Until this time, its repetitions say nothing new about its sampling. */
  long clearUntilMs = Long.MIN_VALUE;

  /** The arrival of that value, unless its connection has been lost. */
  long heardAtMs = NOT_AWAITED;

  /** Null unless the next value may be overdue. */
  Silence silence;

  Track(SeriesKey name) {
    this.name = name;
  }

  boolean isAtOrBelow(String level) {
    String device = name.device();
    return device.startsWith(level)
        && (device.length() == level.length() || device.charAt(level.length()) == '.');
  }
}
