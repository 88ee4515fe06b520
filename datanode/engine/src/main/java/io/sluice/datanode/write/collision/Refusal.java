package io.sluice.datanode.write.collision;

import io.sluice.common.time.TimePrecision;

/** The reasons for refusing a point. */
enum Refusal {
  TIME(
      "was refused, because it would replace another point when its time is cut to %2$s. Send"
          + " fewer points, or use a cluster with a finer timestamp_precision. To replace that"
          + " point, INSERT one with the timestamp %1$d"),
  SKIPPED_TIME(
      "was refused, because it would replace another point: one of them has a local time that"
          + " daylight saving time skips. Send times with an offset, or set time_zone in a rule"),
  SPELLING(
      "was refused, because it would replace a point that differs only in its retention policy or"
          + " in invisible characters of a name. Give it a database or a name of its own"),
  TOPIC(
      "was refused, because it would replace a value of another topic, tag or metric. Give each one"
          + " its own path with a rule, such as path = root.plant.{tag}"),
  MESSAGE(
      "was refused, because its message has another value for this series and time. Give each"
          + " reading its own timestamp, or its own path with a rule such as path ="
          + " root.plant.{tag}"),
  CHOSEN_TIME(
      "was refused, because it would replace another value of its metric. Give each value its own"
          + " timestamp, or set timestamps in a rule"),
  NO_FREE_TIME(
      "was refused, because it has no timestamp and the next "
          + Collisions.MOVES_MAX
          + " %2$s are taken. Send timestamps");

  private final String text;

  Refusal(String text) {
    this.text = text;
  }

  String text(String series, long time, TimePrecision precision) {
    return "the point of %s at %s %s"
        .formatted(series, precision.instant(time), text.formatted(time, precision.plural()));
  }
}
