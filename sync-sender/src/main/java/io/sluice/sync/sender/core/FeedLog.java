package io.sluice.sync.sender.core;

import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.frame.Frame;
import java.util.List;
import java.util.stream.Collectors;

/** What a feed writes to sync.log. Operators search for these words. */
final class FeedLog {
  /** Refused series named in a line of the log. */
  private static final int NAMED_MAX = 5;

  private FeedLog() {}

  static FeedEffect.Log connected(String receiver, Frame.Welcome welcome) {
    boolean diverged = welcome.diverged();
    String why = diverged ? ": their logs diverged, sending again from there" : "";
    return new FeedEffect.Log(
        diverged,
        "connected to %s, session %d, start at %d%s"
            .formatted(receiver, welcome.session(), welcome.start(), why));
  }

  static FeedEffect.Log shakingAgain(String why) {
    return new FeedEffect.Log(false, "shaking hands again: " + why);
  }

  static FeedEffect.Log refused(Frame.Conflict conflict) {
    return new FeedEffect.Log(
        true,
        "the receiver refuses %d series from %d on, quarantined from here: %s"
            .formatted(conflict.series().size(), conflict.end(), named(conflict.series())));
  }

  static FeedEffect.Log noRoom(Frame.SeriesLimit limit) {
    return new FeedEffect.Log(
        true, "new series wait from %d on: %s".formatted(limit.end(), limit.cause()));
  }

  /**
   * @param next where it goes on; empty: at the same node
   */
  static FeedEffect.Log failed(Trouble what, int inRow, long retryInMs, String next) {
    return new FeedEffect.Log(
        true,
        "%s: %s (failure %d in a row, again in %d ms%s)"
            .formatted(what.cause(), what.text(), inRow, retryInMs, next));
  }

  static FeedEffect.Log stillWaiting(Trouble what, int inRow) {
    return new FeedEffect.Log(
        true,
        "%s: %s (failure %d in a row, the connection stays open)"
            .formatted(what.cause(), what.text(), inRow));
  }

  static FeedEffect.Log noticeFailed(Trouble what) {
    return new FeedEffect.Log(
        false,
        "cannot tell the receiver that the pipe no longer runs, and will retry without logging: "
            + what.text());
  }

  static FeedEffect.Log impossible(FeedEvent event, FeedPhase phase) {
    return new FeedEffect.Log(true, "passed over in phase " + phase + ": " + event);
  }

  private static String named(List<SeriesConflict> series) {
    String few =
        series.stream()
            .limit(NAMED_MAX)
            .map(one -> one.device() + "." + one.measurement() + " (" + one.reason() + ")")
            .collect(Collectors.joining("; "));
    return series.size() > NAMED_MAX ? few + "; ..." : few;
  }
}
