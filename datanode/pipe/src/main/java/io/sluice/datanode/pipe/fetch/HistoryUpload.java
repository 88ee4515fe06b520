package io.sluice.datanode.pipe.fetch;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.pipe.incoming.CatalogHistory;
import io.sluice.datanode.pipe.incoming.PointPage;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.datanode.verify.FreedTimes;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.RowBlocks;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.net.ReceiverQuestions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Sends the points that FETCH SENDERS asks for to a pipe's receiver. Thread-safe. */
public final class HistoryUpload {
  /** A receiver limits the number of frames above 64 KiB that arrive at the same time. */
  private static final int FRAME_BYTES = 60 << 10;

  private static final int PAGE_HEADER_BYTES = 16;

  private final SyncSender sender;
  private final ClusterRegions regions;

  public HistoryUpload(SyncSender sender, ClusterRegions regions) {
    this.sender = sender;
    this.regions = regions;
  }

  /**
   * Sends the stored points of a selection, even if they have expired or the pipe does not select
   * them.
   */
  public ReceiverHistory.Fetched upload(
      long pipeNumber, PipeSelection selection, TaskProgress progress) throws StatusException {
    try (ReceiverQuestions receiver = sender.compare(pipeNumber, List::of)) {
      var transfer = new Transfer(receiver, sender.prefixOf(pipeNumber), progress);
      for (String database : regions.databasesOf(selection.patterns())) {
        transfer.send(database, selection);
      }
      return new ReceiverHistory.Fetched(
          transfer.series, transfer.stored, transfer.skipped, receiver.exchangedBytes());
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.PIPE_ERROR, "cannot send the points to the receiver: " + e.getMessage(), e);
    }
  }

  /** Returns the times of a selection of which files have been freed. */
  public TimeRange freedTimes(PipeSelection selection) throws StatusException {
    TimeSet freed = TimeSet.EMPTY;
    if (regions.features().supports(Feature.DELETION_EFFECTS)) {
      for (String database : regions.databasesOf(selection.patterns())) {
        for (RegionAccess region : regions.regions(database)) {
          freed = freed.union(FreedTimes.of(region));
        }
      }
    }
    return freed.intersect(selection.times()).span();
  }

  private final class Transfer {
    private final ReceiverQuestions receiver;
    private final PathPrefix prefix;
    private final TaskProgress progress;
    private final List<Frame.SeriesPage> pages = new ArrayList<>();
    private long pagesBytes;
    private long series;
    private long stored;
    private long skipped;

    Transfer(ReceiverQuestions receiver, PathPrefix prefix, TaskProgress progress) {
      this.receiver = receiver;
      this.prefix = prefix;
      this.progress = progress;
    }

    void send(String database, PipeSelection selection) throws StatusException, IOException {
      for (RegionAccess region : regions.regions(database)) {
        for (SeriesInfo info : region.ask(new SeriesRequest(selection.patterns()))) {
          StoredSeries local = info.stored();
          // The request also finds series by alias, which a selection does not match.
          if (selection.patterns().stream().anyMatch(pattern -> pattern.matches(local.path()))) {
            send(database, region.withExpiredPoints(), local, selection.times());
            series++;
          }
        }
      }
      flush(database);
    }

    private void send(String database, RegionAccess region, StoredSeries local, TimeRange times)
        throws StatusException, IOException {
      StoredSeries remote = local.withDevice(prefix.map(local.device()));
      TimeRange left = times;
      while (!left.empty()) {
        progress.report("%d series and %d points sent".formatted(series, stored + skipped));
        PointPage page = PointPage.small(local.type());
        try (RowBlocks rows = CatalogHistory.scan(region, local, left)) {
          left = page.fill(rows) ? TimeRange.NONE : new TimeRange(page.lastTime() + 1, left.last());
        }
        if (page.count() > 0) {
          add(database, new Frame.SeriesPage(remote, page.encode()));
        }
      }
    }

    private void add(String database, Frame.SeriesPage page) throws IOException {
      long bytes =
          PAGE_HEADER_BYTES
              + (long) page.series().path().getBytes(StandardCharsets.UTF_8).length
              + page.points().remaining();
      if (pagesBytes + bytes > FRAME_BYTES || pages.size() == Frame.Upload.PAGES_MAX) {
        flush(database);
      }
      pages.add(page);
      pagesBytes += bytes;
    }

    private void flush(String database) throws IOException {
      if (!pages.isEmpty()) {
        UUID cluster = UUID.fromString(regions.catalog().getClusterId());
        Frame.Uploaded answer =
            receiver.ask(
                new Frame.Upload(cluster, prefix.map(database), pages), Frame.Uploaded.class);
        stored += answer.stored();
        skipped += answer.skipped();
        pages.clear();
        pagesBytes = 0;
      }
    }
  }
}
