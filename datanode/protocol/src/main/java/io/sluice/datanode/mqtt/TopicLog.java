package io.sluice.datanode.mqtt;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.net.LogText;
import io.sluice.common.time.MonotonicClock;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each distinct problem of each topic. The devices behind a broker never learn of a rejection,
 * so the log is the only place that tells them apart. Thread-safe.
 */
final class TopicLog {
  static final int LINES_PER_MINUTE_MAX = 100;

  private static final Logger LOG = LoggerFactory.getLogger(TopicLog.class);
  private static final long MINUTE_MS = 60_000;
  private static final long REPEAT_MS = 60 * MINUTE_MS;
  private static final int REMEMBERED_MAX = 10_000;
  private static final int CHARS_MAX = 600;

  /** The parts of a cause that differ from message to message: values and numbers. */
  private static final Pattern VARYING = Pattern.compile("\"[^\"]*\"|'[^']*'|input [^,]*|\\b\\d+");

  private final MonotonicClock clock;
  private final Map<Problem, Long> loggedAtMs = new LastUsed<>(REMEMBERED_MAX);
  private long minute;
  private int linesInMinute;

  private record Problem(String topic, int cause) {}

  TopicLog(MonotonicClock clock) {
    this.clock = clock;
  }

  void warn(String topic, String cause) {
    if (isDue(topic, cause)) {
      LOG.warn(
          "MQTT topic {}: {} (logged once an hour for this topic and cause)",
          shown(topic),
          shown(cause));
    }
  }

  /** A problem that finds the minute's lines used up stays due. */
  synchronized boolean isDue(String topic, String cause) {
    Problem problem =
        new Problem(shown(topic), VARYING.matcher(shown(cause)).replaceAll("").hashCode());
    long nowMs = clock.nowMs();
    if (nowMs / MINUTE_MS != minute) {
      minute = nowMs / MINUTE_MS;
      linesInMinute = 0;
    }
    Long logged = loggedAtMs.get(problem);
    if (linesInMinute >= LINES_PER_MINUTE_MAX || (logged != null && nowMs - logged < REPEAT_MS)) {
      return false;
    }
    linesInMinute++;
    loggedAtMs.put(problem, nowMs);
    return true;
  }

  private static String shown(String text) {
    return LogText.sanitize(text, CHARS_MAX);
  }
}
