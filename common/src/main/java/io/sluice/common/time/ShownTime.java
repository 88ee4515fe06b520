package io.sluice.common.time;

import java.time.ZoneId;

/** How SHOW statements print a moment: {@code 2026-11-23T05:02:25.373}, in the session's zone. */
public final class ShownTime {
  private ShownTime() {}

  public static String of(long epochMs, ZoneId zone) {
    return new TimeBase(zone, TimePrecision.MILLISECOND).shown(epochMs);
  }
}
