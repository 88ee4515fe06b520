package io.sluice.datanode.mqtt;

import io.micrometer.core.instrument.Counter;
import io.sluice.common.collect.LastUsed;
import io.sluice.common.net.LogText;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.ProblemCode;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the publisher that causes the most syncs, while they wear flash storage. Event loop only.
 */
final class WearWatch {
  static final int PERIOD_SECONDS = 20;

  private static final Logger LOG = LoggerFactory.getLogger(WearWatch.class);

  /** A sync writes at least 4 KiB, so this rate adds about 3 TB a year. */
  private static final int SYNCS_PER_SECOND_MAX = 25;

  private static final int PERIODS_PER_LOG_LINE = 3_600 / PERIOD_SECONDS;
  private static final int ADDRESSES_MAX = 1_000;
  private static final int TEXT_CHARS_MAX = 400;

  private final NodeProblems problems;
  private final Counter total;

  /** By address, because a publisher may use a new connection and client ID for each message. */
  private final Map<String, Tally> tallies = new LastUsed<>(ADDRESSES_MAX);

  private int periodsUntilLogLine;

  /** A client or a broker, and what its operator can change. */
  record Publisher(String address, String name, String remedy) {}

  private record Tally(Publisher latest, long syncs) {}

  WearWatch(NodeProblems problems, Counter total) {
    this.problems = problems;
    this.total = total;
  }

  void forcedSync(Publisher publisher) {
    total.increment();
    tallies.merge(
        publisher.address(),
        new Tally(publisher, 1),
        (before, one) -> new Tally(publisher, before.syncs() + 1));
  }

  void endPeriod() {
    long perSecond = tallies.values().stream().mapToLong(Tally::syncs).sum() / PERIOD_SECONDS;
    periodsUntilLogLine = Math.max(0, periodsUntilLogLine - 1);
    if (perSecond > SYNCS_PER_SECOND_MAX) {
      report(
          Collections.max(tallies.values(), Comparator.comparingLong(Tally::syncs)).latest(),
          perSecond);
    } else {
      problems.clear(ProblemCode.MQTT_WEAR);
    }
    tallies.clear();
  }

  private void report(Publisher worst, long perSecond) {
    String text =
        LogText.sanitize(
            worst.name() + " needs frequent syncs, which wear flash storage. " + worst.remedy(),
            TEXT_CHARS_MAX);
    problems.report(ProblemCode.MQTT_WEAR, text);
    if (periodsUntilLogLine == 0) {
      periodsUntilLogLine = PERIODS_PER_LOG_LINE;
      LOG.warn(
          "{} writes a second cannot wait for a shared sync: {} (logged once an hour)",
          perSecond,
          text);
    }
  }
}
