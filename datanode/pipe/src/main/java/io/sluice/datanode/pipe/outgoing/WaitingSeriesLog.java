package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.KnownSeries;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.pipe.plan.RoomRules;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the decisions of {@link RoomRules} for the pipes of a region that is led here. Thread-safe.
 */
final class WaitingSeriesLog {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private final LocalRegion region;
  private final TsFileCutter indexes;
  private final SelectionLog.Appender log;

  /** By pipe number. A new leader has none, and gets one with its first rejection. */
  private final Map<Long, Rejection> rejections = new ConcurrentHashMap<>();

  /** The receiver's series at its last rejection, and the schema that was compared with them. */
  private record Rejection(KnownSeries known, PersistentMap<String, DeviceSchema> compared) {}

  WaitingSeriesLog(LocalRegion region, TsFileCutter indexes, SelectionLog.Appender log) {
    this.indexes = indexes;
    this.region = region;
    this.log = log;
  }

  /**
   * See {@link SourceRegion#awaitRoom}. It examines all that the pipe has yet to send, so that a
   * backlog is not rejected piece by piece.
   */
  int rejected(long pipeNumber, PipeScope scope, UUID receiver, Frame.SeriesLimit limit)
      throws IOException {
    RegionImage image = region.image();
    var rules = new RoomRules(image, region.database(), pipeNumber, scope);
    KnownSeries known = limit.known();
    long since = rules.sinceIndex(limit.end() - 1);
    int added = awaitLacking(pipeNumber, scope, known, since, rules.releasedFrom(since));
    try (RegionView view = region.view()) {
      for (SealedFile file : view.files()) {
        if (rules.isUnsent(file, since, receiver)) {
          added += awaitLacking(pipeNumber, scope, known, since, seriesOf(file));
        }
      }
      for (RegionView.Memory rows : view.memory()) {
        if (!rows.route().passes(receiver)) {
          Stream<SeriesKey> unsent = rules.all().filter(key -> hasPoints(rows, key, since));
          added += awaitLacking(pipeNumber, scope, known, since, unsent);
        }
      }
    }
    if (added == 0) {
      // The changeset has other points, such as those that return to a restored receiver.
      added = awaitLacking(pipeNumber, scope, known, since, rules.all());
    }
    rejections.put(pipeNumber, new Rejection(known, image.schema()));
    return added;
  }

  private Stream<SeriesKey> seriesOf(SealedFile file) {
    try {
      return indexes.series(file.path()).stream().map(SeriesInfo::key);
    } catch (IOException e) {
      LOG.debug("The pipe reports that {} is unreadable when it reaches it", file.path(), e);
      return Stream.empty();
    }
  }

  private static boolean hasPoints(RegionView.Memory rows, SeriesKey key, long sinceIndex) {
    PointBatch points = rows.holds(key.device()) ? rows.pointsAfter(key, sinceIndex - 1) : null;
    return points != null && points.count() > 0;
  }

  /** Reads the image again, so that a series of several files is logged once. */
  private int awaitLacking(
      long pipeNumber, PipeScope scope, KnownSeries known, long since, Stream<SeriesKey> unsent)
      throws IOException {
    RoomRules rules = rules(pipeNumber, scope);
    return await(pipeNumber, since, unsent.filter(key -> rules.mustWait(key, known, since)));
  }

  /** Adds new series to those that wait, before the changeset after a position is planned. */
  void follow(Wanted wanted, long position) throws IOException {
    long pipeNumber = wanted.pipeNumber();
    Rejection last = rejections.get(pipeNumber);
    RegionImage image = region.image();
    if (last != null && image.quarantine().of(pipeNumber).waitingCount() == 0) {
      rejections.remove(pipeNumber, last);
    } else if (last != null) {
      var rules = new RoomRules(image, region.database(), pipeNumber, wanted.scope());
      await(
          pipeNumber,
          rules.sinceIndex(position),
          rules.createdSince(last.compared, last.known, wanted.receiver()));
      rejections.put(pipeNumber, new Rejection(last.known, image.schema()));
    }
  }

  /** See {@link SourceRegion#admitWaiting}. */
  void admit(long pipeNumber, PipeScope scope, boolean deletions, long position, SeriesRoom room)
      throws IOException {
    List<SeriesKey> series = rules(pipeNumber, scope).admitted(room, position, deletions);
    if (!series.isEmpty()) {
      log.append(new LogEntry.AdmitSeries(pipeNumber, series));
    }
  }

  void forget(long pipeNumber) {
    rejections.remove(pipeNumber);
  }

  private RoomRules rules(long pipeNumber, PipeScope scope) {
    return new RoomRules(region.image(), region.database(), pipeNumber, scope);
  }

  /** Returns the number of the series. */
  private int await(long pipeNumber, long sinceIndex, Stream<SeriesKey> series) throws IOException {
    int count = 0;
    for (Iterator<SeriesKey> rest = series.iterator(); rest.hasNext(); ) {
      List<SeriesKey> part = new ArrayList<>();
      while (rest.hasNext() && part.size() < RoomRules.ENTRY_SERIES_MAX) {
        part.add(rest.next());
      }
      log.append(new LogEntry.AwaitRoom(pipeNumber, sinceIndex, WallClock.SYSTEM.nowMs(), part));
      count += part.size();
    }
    return count;
  }
}
