package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.CompactionPlan;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.OmittedSeries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import org.apache.tsfile.enums.TSDataType;

/**
 * An edge that keeps creating series, and a cloud that has room for only some of them. Each point
 * has a timestamp of its own, which is also its value. Without SyncDelOp, the cloud must also get
 * the points that are deleted while they are selected.
 */
final class RoomHistory implements EventHistory<RoomHistory.Event> {
  private static final List<PipeSelection> SELECTIONS =
      List.of(
          PipeSelection.ALL,
          new PipeSelection(
              List.of(PathPattern.parse(DirectRegion.DATABASE + ".d0.*")), TimeRange.ALL));

  /** On such a disk, a few small files are worth a merge. */
  private static final long SMALL_DISK_BYTES = 4_096L * CompactionPlan.DISK_PART;

  enum Event {
    WRITE,
    FLOOD,
    SEAL,
    DELIVER,
    /** The pipe passes its backlog, and sends none of it. */
    GAP,
    ADMIT,
    RAISE_LIMIT,
    /** Another edge takes the room that the cloud has just reported. */
    LOSE_ROOM,
    MERGE,
    POWER_CUT,
    ALTER,
    RETRY,
    DELETE_SERIES,
    DELETE_POINTS,
    /** RETRY PIPE ... FORCE. */
    DISCARD,
    BACK_UP_CLOUD,
    RESTORE_CLOUD
  }

  private final DirectRegion edge;
  private final DirectRegion cloud;
  private final DirectPipe link;
  private final Random random;
  private final List<SeriesKey> series = new ArrayList<>();

  /** The series of each point that the edge has, by timestamp. */
  private final Map<Long, SeriesKey> written = new HashMap<>();

  /** The same for the deleted points that the cloud must get. */
  private final Map<Long, SeriesKey> deleted = new HashMap<>();

  /** How far the cloud is known to lack nothing but waiting series. */
  private long position;

  /** Whether the region has yet to log a change of the selection. */
  private boolean altering;

  private DirectPipe.Definition pipe;
  private long lastTime;
  private boolean restored;

  RoomHistory(Path folder, Random random) throws IOException {
    this.random = random;
    edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    cloud.seriesMax = random.nextInt(8);
    cloud.backUp();
    link = new DirectPipe(edge, cloud, folder);
    pipe = link.create(1, random.nextBoolean());
    flood();
  }

  @Override
  public void happen(Event event) throws IOException, StatusException {
    switch (event) {
      case WRITE -> series.stream().filter(any -> random.nextBoolean()).forEach(this::write);
      case FLOOD -> flood();
      case SEAL -> edge.seal();
      case DELIVER -> deliver();
      case GAP -> resume(true);
      case ADMIT -> link.admitWaiting(pipe);
      case RAISE_LIMIT -> cloud.seriesMax += random.nextInt(6);
      case LOSE_ROOM -> cloud.seriesMax = cloud.seriesCount();
      case MERGE -> merge();
      case POWER_CUT -> {
        edge.restart();
        link.changeLeader();
      }
      case ALTER -> select(SELECTIONS.get(random.nextInt(SELECTIONS.size())));
      case RETRY -> edge.apply(new LogEntry.Rejoin(1));
      case DELETE_SERIES -> delete(series.get(random.nextInt(series.size())));
      case DELETE_POINTS -> deleteBefore(lastTime - random.nextInt(10));
      case DISCARD -> {
        deleted.values().removeIf(omitted()::holds);
        edge.apply(new LogEntry.DiscardDeleted(1));
      }
      case BACK_UP_CLOUD -> {
        cloud.seal();
        cloud.backUp();
      }
      case RESTORE_CLOUD -> {
        deleted.keySet().removeAll(cloud.values().keySet());
        position = 0;
        cloud.restore();
        restored = true;
      }
    }
  }

  private void flood() {
    for (int left = 1 + random.nextInt(5); left > 0; left--) {
      series.add(
          new SeriesKey(DirectRegion.DATABASE + ".d" + random.nextInt(4), "s" + series.size()));
      write(series.get(series.size() - 1));
    }
  }

  private void write(SeriesKey key) {
    written.put(++lastTime, key);
    edge.apply(
        new LogEntry.InsertRows(
            List.of(
                new LogEntry.Row(
                    key.device(),
                    key.device().endsWith("0"),
                    lastTime,
                    List.of(Writes.spec(key.measurement(), TSDataType.INT64)),
                    List.of(lastTime)))));
  }

  private void delete(SeriesKey key) {
    edge.apply(new LogEntry.DeleteSeries(List.of(PathPattern.parse(key.path()))));
    noteDeletion((time, one) -> one.equals(key));
  }

  private void deleteBefore(long end) {
    edge.apply(new LogEntry.DeleteData(PipeSelection.ALL.patterns(), TimeRange.before(end)));
    noteDeletion((time, key) -> time < end);
  }

  private void noteDeletion(BiPredicate<Long, SeriesKey> hits) {
    PatternSet selected = (altering ? SELECTIONS.get(1) : pipe.scope().selection()).series();
    written.forEach(
        (time, key) -> {
          if (!pipe.deletions() && hits.test(time, key) && selected.matches(key.path())) {
            deleted.put(time, key);
          }
        });
    written.entrySet().removeIf(point -> hits.test(point.getKey(), point.getValue()));
  }

  /** Without SyncDelOp, merges only what the production plan allows. */
  private void merge() {
    if (pipe.deletions()) {
      edge.mergeAll();
      return;
    }
    edge.seal();
    var floor = PipeFloor.of(edge.image(), 1, position, position, false, Set.of());
    CompactionPlan.next(
            edge.image(), List.of(floor), edge.durableIndex(), SMALL_DISK_BYTES, file -> false)
        .ifPresent(order -> edge.order(order, List.of()));
  }

  private void resume(boolean leavesGap) throws IOException {
    long passedTo = link.resume(pipe, leavesGap);
    position = edge.image().deferralsOf(1).completeTo(passedTo);
    altering = false;
  }

  private void select(PipeSelection selection) {
    altering = true;
    deleted.values().removeIf(key -> !selection.series().matches(key.path()));
    pipe =
        new DirectPipe.Definition(pipe.id(), pipe.scope().alteredTo(selection), pipe.deletions());
  }

  /** Checks that only waiting series lack points, and that a backlog is not rejected piecemeal. */
  private void deliver() throws IOException, StatusException {
    int rejectionsBefore = link.rejections;
    resume(false);
    assertThat(link.rejections - rejectionsBefore).as("rejections").isLessThanOrEqualTo(1);

    Set<Long> arrived = cloud.values().keySet();
    PatternSet selected = pipe.scope().selection().series();
    owed()
        .forEach(
            (time, key) -> {
              if (selected.matches(key.path()) && !omitted().holds(key)) {
                assertThat(arrived).as("the points of %s", key).contains(time);
              }
            });
    // The changesets that are repeated for a restored cloud can create a waiting series.
    if (!restored) {
      assertThat(omitted().held().map(QuarantinedSeries::key))
          .as("waiting series that the cloud has")
          .noneMatch(key -> cloud.image().series(key).isPresent());
    }
  }

  private Map<Long, SeriesKey> owed() {
    Map<Long, SeriesKey> owed = new HashMap<>(written);
    owed.putAll(deleted);
    return owed;
  }

  private OmittedSeries omitted() {
    return edge.image().quarantine().of(1);
  }

  /**
   * Checks that the pipe uses all the room that it has, and all points arrive once there is enough.
   */
  @Override
  public void finish() throws IOException, StatusException {
    if (!pipe.deletions() && random.nextBoolean()) {
      edge.apply(new LogEntry.DropDatabase());
      noteDeletion((time, key) -> true);
    }
    select(PipeSelection.ALL);
    fill();
    if (omitted().waitingCount() > 0) {
      assertThat(cloud.seriesCount()).isGreaterThanOrEqualTo(cloud.seriesMax);
    }
    cloud.seriesMax = Integer.MAX_VALUE;
    fill();
    assertThat(omitted().held()).isEmpty();
    assertThat(cloud.values().keySet()).containsAll(owed().keySet());
    if (pipe.deletions()) {
      assertThat(cloud.values()).isEqualTo(edge.values());
    }
  }

  /** A released series may have no points left, so that its room goes to the next. */
  private void fill() throws IOException, StatusException {
    deliver();
    for (int before = Integer.MAX_VALUE; omitted().waitingCount() < before; deliver()) {
      before = omitted().waitingCount();
      link.admitWaiting(pipe);
    }
  }

  @Override
  public void close() {
    edge.close();
    cloud.close();
  }
}
