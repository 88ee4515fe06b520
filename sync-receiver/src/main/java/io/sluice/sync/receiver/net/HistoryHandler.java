package io.sluice.sync.receiver.net;

import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.SenderUsers.Act;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Answers a sender that fetches its history. Only a sender with a user gets an answer, and only
 * about the series that this user may read. Used on the session's lane.
 */
final class HistoryHandler {
  /** A page of series ends after this many characters; each takes at most 3 bytes in a frame. */
  private static final int PAGE_CHARS = 16_000;

  /** What a series takes in a frame besides its path. */
  private static final int SERIES_CHARS = 3;

  private final SessionHost host;
  private final SenderIdentity identity;

  HistoryHandler(SessionHost host, SenderIdentity identity) {
    this.host = host;
    this.identity = identity;
  }

  /** Answers SERIES_WANTED or POINTS_WANTED. */
  Frame.FromReceiver answer(Frame.History question) throws TargetUnavailableException {
    if (!identity.hasUser()) {
      return new Frame.Refused(
          Refusal.CREDENTIALS,
          "only a sender with a user may fetch data. Add user and password to its PIPESINK.");
    }
    if (!host.comparing().tryAcquire()) {
      return new Frame.Wait();
    }
    try {
      return question instanceof Frame.SeriesWanted wanted
          ? series(wanted)
          : points((Frame.PointsWanted) question);
    } finally {
      host.comparing().release();
    }
  }

  private Frame.FromReceiver series(Frame.SeriesWanted wanted) throws TargetUnavailableException {
    Frame.Refused refused = identity.lacking(wanted.prefix(), Act.COMPARE);
    if (refused != null) {
      return refused;
    }
    List<StoredSeries> left =
        host.cluster().history().seriesBelow(wanted.prefix()).stream()
            .filter(series -> series.path().compareTo(wanted.afterPath()) > 0)
            .sorted(Comparator.comparing(StoredSeries::path))
            .toList();
    List<StoredSeries> page = new ArrayList<>();
    int chars = 0;
    for (StoredSeries series : left) {
      if (refusalToRead(series) == null) {
        if (chars >= PAGE_CHARS) {
          return new Frame.Series(page, false);
        }
        page.add(series);
        chars += series.path().length() + SERIES_CHARS;
      }
    }
    return new Frame.Series(page, true);
  }

  private Frame.FromReceiver points(Frame.PointsWanted wanted) throws TargetUnavailableException {
    Frame.Refused refused = refusalToRead(wanted.series());
    return refused != null ? refused : host.cluster().history().points(wanted);
  }

  private Frame.Refused refusalToRead(StoredSeries series) {
    return identity.lacking(
        Stream.of(new DeviceSeries(series.device(), List.of(series.measurement()))), Act.COMPARE);
  }
}
