package io.sluice.sql.time;

import io.sluice.common.time.LocalReading;
import io.sluice.common.time.TimeBase;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.antlr.v4.runtime.tree.TerminalNode;

/** When and where a statement is read: what {@code now()} and a date without a zone mean. */
public record TimeContext(TimeBase base, long now) {
  public static TimeContext at(TimeBase base, Instant now) {
    return new TimeContext(base, base.precision().nearestTimestamp(now));
  }

  /** Returns the timestamp of a date, or nothing if the text is not a date. */
  public OptionalLong date(String text) {
    return DateText.timestamp(text, base);
  }

  /** As {@link #date}, for text that can be nothing but a date. */
  public long requireDate(String text) {
    return date(text).orElseThrow(() -> ParseRefusal.semantic(noDate(text)));
  }

  /**
   * Returns the timestamp of a new row. A time that clocks are now showing for the second time
   * means the present.
   *
   * @param notes receives a warning if the date is ambiguous or does not exist
   */
  public long dateOfRow(String text, Consumer<String> notes) {
    long first = requireDate(text);
    if (base.zone().getRules().isFixedOffset()) {
      return first;
    }
    LocalReading time = DateText.read(text, base.zone()).orElseThrow();
    if (!time.isRepeated() && !time.skipped()) {
      return first;
    }
    long chosen =
        time.isSecondAt(base.precision().instant(now))
            ? base.precision().timestamp(time.second())
            : first;
    notes.accept(
        "The time %s %s in %s, and was read as %s. Add an offset to such times."
            .formatted(
                text.strip(),
                time.skipped() ? "does not exist" : "occurs twice",
                base.zone(),
                base.dateTime(chosen).toOffsetDateTime()));
    return chosen;
  }

  /** For a refusal of {@code text}. */
  public String noDate(String text) {
    if (DateText.timestamp(text, TimeBase.UTC_MS).isPresent()) {
      return "Date "
          + ParseRefusal.shown(text)
          + " is out of range. Timestamps in nanoseconds cover 1677-09-22 to 2262-04-11.";
    }
    return "Input time format "
        + ParseRefusal.shown(text)
        + " error. Input like yyyy-MM-dd HH:mm:ss, yyyy-MM-ddTHH:mm:ss or"
        + " yyyy-MM-ddTHH:mm:ss.SSS+08:00";
  }

  /** {@code timeMs} with durations added or taken away, from left to right. */
  public long shift(long timeMs, List<SqlGrammar.SignContext> signs, List<TerminalNode> durations) {
    long shifted = timeMs;
    for (int i = 0; i < durations.size(); i++) {
      shifted = shift(shifted, signs.get(i).MINUS() != null, durations.get(i).getText());
    }
    return shifted;
  }

  public long shift(long timeMs, boolean back, String duration) {
    return DurationText.shift(timeMs, back, duration, base);
  }
}
