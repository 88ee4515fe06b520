package io.sluice.datanode.pipe.fetch;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.incoming.CatalogHistory;
import io.sluice.datanode.pipe.incoming.PointPage;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.net.ReceiverQuestions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Copies a time range from a pipe's receiver, series by series. Thread-safe. */
public final class HistoryFetch implements ReceiverHistory {
  private final SyncSender sender;
  private final ClusterRegions regions;
  private final SealedFileWriter writer;
  private final Path scratch;

  /** Creates an instance that writes its temporary files to {@code scratch}. */
  public HistoryFetch(
      SyncSender sender, ClusterRegions regions, SealedFileWriter writer, Path scratch) {
    this.sender = sender;
    this.regions = regions;
    this.writer = writer;
    this.scratch = scratch;
  }

  @Override
  public Fetched fetch(long pipeNumber, PipeScope scope, TimeRange times, TaskProgress progress)
      throws StatusException {
    // An older leader would load the points without looking for concurrent writes.
    regions.features().require(Feature.FETCH);
    try (ReceiverQuestions receiver = sender.compare(pipeNumber, List::of)) {
      Map<StoredSeries, StoredSeries> remoteByLocal = listSeries(receiver, scope);
      requireCompatible(remoteByLocal);
      FetchedPoints points = new FetchedPoints(regions, writer, scratch, receiver.receiver());
      var start = new FetchStart(regions, receiver, times.first());
      int done = 0;
      for (Map.Entry<StoredSeries, StoredSeries> series : remoteByLocal.entrySet()) {
        long firstUnexpiredTime = regions.firstShownTime(series.getKey().device());
        TimeRange left = times.intersect(new TimeRange(firstUnexpiredTime, Long.MAX_VALUE));
        while (!left.empty()) {
          progress.report(done + " of " + remoteByLocal.size() + " series");
          left = fetchPage(receiver, series.getValue(), left, series.getKey(), start, points);
        }
        done++;
      }
      points.flush();
      return new Fetched(done, points.stored(), points.skipped(), receiver.exchangedBytes());
    } catch (IOException | TargetUnavailableException e) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "cannot fetch from the receiver: " + e.getMessage() + " (you can repeat the statement)",
          e);
    }
  }

  /** Returns the receiver's series that the pipe would send, by their form at this cluster. */
  private static Map<StoredSeries, StoredSeries> listSeries(
      ReceiverQuestions receiver, PipeScope scope) throws IOException {
    String prefix = scope.prefix().toString();
    Map<StoredSeries, StoredSeries> remoteByLocal = new LinkedHashMap<>();
    String afterPath = "";
    Frame.Series page;
    do {
      page = receiver.ask(new Frame.SeriesWanted(prefix, afterPath), Frame.Series.class);
      for (StoredSeries remote : page.series()) {
        afterPath = remote.path();
        StoredSeries local = remote.withDevice(scope.prefix().unmap(remote.device()));
        if (remote.device().startsWith(prefix + ".")
            && scope.selection().patterns().stream().anyMatch(one -> one.matches(local.path()))) {
          remoteByLocal.put(local, remote);
        }
      }
    } while (!page.complete());
    return remoteByLocal;
  }

  /** Fails before anything is stored if a local series could not take the receiver's points. */
  private void requireCompatible(Map<StoredSeries, StoredSeries> remoteByLocal)
      throws StatusException, TargetUnavailableException {
    Map<String, StoredSeries> byPath = new HashMap<>();
    for (StoredSeries existing : new CatalogHistory(regions).seriesBelow("root")) {
      byPath.put(existing.path(), existing);
    }
    for (StoredSeries series : remoteByLocal.keySet()) {
      StoredSeries existing = byPath.getOrDefault(series.path(), series);
      if (!ExactConversion.convertible(series.type(), existing.type())) {
        throw conflict(
            series,
            "it is %s here but %s at the receiver".formatted(existing.type(), series.type()));
      }
    }
  }

  private static StatusException conflict(StoredSeries series, String cause) {
    return new StatusException(
        StatusCode.PIPE_ERROR,
        "Cannot fetch %s because %s. Nothing was fetched. Widen the series, or export and delete it at one end."
            .formatted(series.path(), cause));
  }

  /** Fetches the first page of {@code times} and returns the rest of the range. */
  private static TimeRange fetchPage(
      ReceiverQuestions receiver,
      StoredSeries remote,
      TimeRange times,
      StoredSeries local,
      FetchStart start,
      FetchedPoints points)
      throws IOException, StatusException {
    Frame.Points page = receiver.ask(new Frame.PointsWanted(remote, times), Frame.Points.class);
    PointBatch batch = PointPage.decode(remote.type(), page.points());
    if (batch.count() == 0) {
      return TimeRange.NONE;
    }
    if (!times.contains(batch.range())) {
      throw new IOException("it sent points outside the requested time range");
    }
    start.check(local, remote, times, batch);
    points.add(local, batch);
    long last = batch.range().last();
    return page.complete() || last == times.last()
        ? TimeRange.NONE
        : new TimeRange(last + 1, times.last());
  }
}
