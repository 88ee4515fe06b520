package io.sluice.datanode.lineprotocol;

import io.sluice.common.net.LogText;
import io.sluice.datanode.write.WriteOutcome;
import java.util.TreeMap;

/** Sums up the outcomes of the lines of one text. Not thread-safe. */
final class LineOutcomes {
  private static final int LINES_NAMED = 5;
  private static final int CAUSE_CHARS_MAX = 400;

  private final TreeMap<Integer, WriteOutcome> firstRejected = new TreeMap<>();
  private WriteOutcome fatal;
  private int written;
  private int rejected;

  void add(int lineNumber, WriteOutcome outcome) {
    if (outcome.done()) {
      written++;
    } else if (outcome.worthRetrying()) {
      stop(outcome);
    } else {
      rejected++;
      firstRejected.put(lineNumber, outcome);
      if (firstRejected.size() > LINES_NAMED) {
        firstRejected.pollLastEntry();
      }
    }
  }

  /** Records a failure that concerns the whole text, whose remaining lines are then not written. */
  void stop(WriteOutcome outcome) {
    if (fatal == null) {
      fatal = outcome;
    }
  }

  boolean stopped() {
    return fatal != null;
  }

  LineReport report(boolean restUnread) {
    return new LineReport(stopped() ? fatal : summary(restUnread), written);
  }

  /** Telegraf recognizes the words "partial write" and does not send such a text again. */
  private WriteOutcome summary(boolean restUnread) {
    if (rejected == 0) {
      return WriteOutcome.DONE;
    }
    StringBuilder text =
        new StringBuilder(
            "partial write: %d of %d lines had errors".formatted(rejected, rejected + written));
    if (restUnread) {
      text.append(", and the rest was not read after the limit of ")
          .append(LineParser.MALFORMED_RUN_MAX)
          .append(" malformed lines in a row");
    }
    firstRejected.forEach(
        (number, outcome) ->
            text.append("; line ")
                .append(number)
                .append(": ")
                .append(LogText.sanitize(outcome.text(), CAUSE_CHARS_MAX)));
    return new WriteOutcome(firstRejected.firstEntry().getValue().code(), text.toString(), false);
  }
}
