package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.repeat.UnsettledCopies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;

/**
 * Runs one sequence of events for many points at once. Before each event, every point gets one
 * change, and there is a point for every sequence of changes. Both ends are backed up after the
 * first event.
 */
final class PointHistories implements AutoCloseable {
  private static final String DEVICE = DirectRegion.DATABASE + ".d";

  enum Change {
    NONE,
    WRITE,
    DELETE,
    EDIT_AT_CLOUD,
    DELETE_AT_CLOUD
  }

  /** The pipe sends after each event except an outage, but before a restore. */
  enum Event {
    DELIVER,
    /** The edge seals sent and unsent rows together, and restarts. */
    POWER_CUT,
    /** Both ends merge all their files, sent or not. */
    MERGE,
    /** The edge seals its rows. */
    SEAL,
    /** The edge loses power, both ends merge, and the pipe sends nothing. */
    OUTAGE,
    /** The pipe defers its backlog, and sends none of it. */
    GAP,
    REPAIR,
    /** Removes the points from the selection, or adds them again. */
    ALTER,
    RECREATE,
    /** Recreates the pipe with the opposite SyncDelOp. */
    SWITCH_DELETIONS,
    RESTORE_EDGE,
    RESTORE_CLOUD
  }

  /** How the cloud recognizes a repeat whose copy a merge would remove. */
  enum Proof {
    /** The edge does not settle its rows, like version 0.6.0, and the edits are small. */
    HASHES,
    /** The edge settles its rows, and the edits are too large for hashes. */
    SETTLEMENT
  }

  /** Points with the same deletions share a series, so that a deletion can cover all times. */
  private record Point(List<Change> changes, String series, long time, PointModel model) {}

  private final DirectRegion edge;
  private final DirectRegion cloud;
  private final DirectPipe link;
  private final List<Point> points = new ArrayList<>();
  private DirectPipe.Definition pipe;
  private DirectPipe.Definition backedUpPipe;
  private boolean mixed;
  private boolean restored;

  PointHistories(Path folder, boolean deletions, Proof proof, List<List<Change>> histories)
      throws IOException {
    edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    link = new DirectPipe(edge, cloud, folder);
    link.settles = proof == Proof.SETTLEMENT;
    cloud.recordsRemovals = proof == Proof.HASHES;
    pipe = link.create(1, deletions);
    for (List<Change> changes : histories) {
      String series =
          changes.stream()
              .map(
                  change ->
                      switch (change) {
                        case DELETE -> "e";
                        case DELETE_AT_CLOUD -> "c";
                        default -> "x";
                      })
              .collect(Collectors.joining());
      points.add(new Point(changes, series, points.size(), new PointModel()));
    }
    // A deletion is recorded only for a series that exists.
    edge.apply(
        new LogEntry.InsertRows(
            points.stream()
                .map(Point::series)
                .distinct()
                .map(series -> row(series, -1, 1))
                .toList()));
    link.send(pipe, /* leavesGap= */ false);
  }

  void run(List<Event> events) throws IOException, StatusException {
    for (int round = 0; round < events.size(); round++) {
      change(round);
      happen(events.get(round));
      if (round == 0) {
        edge.backUp();
        cloud.sealSoon();
        cloud.backUp();
        backedUpPipe = pipe;
        each(PointModel::backUp);
      }
    }
    send(/* finished= */ true);
    if (link.settles) {
      happen(Event.SEAL);
      assertThat(cloud.image().files())
          .as("files that keep deleted points although the pipe is idle")
          .noneMatch(UnsettledCopies.unsettled(cloud.image()));
    }
  }

  private void change(int round) {
    long value = round + 1L;
    delete(edge, select(round, Change.DELETE, PointModel::delete));
    write(edge, select(round, Change.WRITE, model -> model.write(value)), value);
    delete(cloud, select(round, Change.DELETE_AT_CLOUD, model -> model.edit(PointModel.NONE)));
    write(cloud, select(round, Change.EDIT_AT_CLOUD, model -> model.edit(-value)), -value);
  }

  private List<Point> select(int round, Change change, Consumer<PointModel> effect) {
    List<Point> selected =
        points.stream().filter(point -> point.changes.get(round) == change).toList();
    selected.forEach(point -> effect.accept(point.model));
    return selected;
  }

  private static void write(DirectRegion region, List<Point> points, long value) {
    region.apply(
        new LogEntry.InsertRows(
            points.stream().map(point -> row(point.series, point.time, value)).toList()));
  }

  private static LogEntry.Row row(String series, long time, long value) {
    return new LogEntry.Row(
        DEVICE, false, time, List.of(Writes.spec(series, TSDataType.INT64)), List.of(value));
  }

  private static void delete(DirectRegion region, List<Point> points) {
    region.apply(
        new LogEntry.DeleteData(
            points.stream()
                .map(point -> DEVICE + "." + point.series)
                .distinct()
                .map(PathPattern::parse)
                .toList(),
            TimeRange.ALL));
  }

  private void happen(Event event) throws IOException, StatusException {
    switch (event) {
      case POWER_CUT -> {
        edge.sealSoon();
        edge.restart();
      }
      case MERGE -> merge();
      case SEAL -> edge.seal();
      case OUTAGE -> {
        edge.seal();
        edge.restart();
        merge();
        return;
      }
      case REPAIR -> {
        edge.apply(
            new LogEntry.SendAgain(
                pipe.id().number(), List.of(new Resend.Part(DEVICE, TimeRange.ALL))));
        each(PointModel::repair);
      }
      // A repair that is passed again waits with the gap, and then reads the present rows.
      case GAP ->
          mixed |= restored && !edge.image().quarantine().resends(pipe.id().number()).isEmpty();
      case ALTER -> alter();
      case RECREATE -> recreate(pipe.deletions());
      case SWITCH_DELETIONS -> recreate(!pipe.deletions());
      default -> {}
    }
    send(event != Event.GAP);
    if (event == Event.RESTORE_EDGE) {
      edge.restore();
      restored = true;
      pipe = backedUpPipe;
      each(PointModel::restoreEdge);
    } else if (event == Event.RESTORE_CLOUD) {
      cloud.restore();
      each(PointModel::restoreCloud);
    }
  }

  /** The edge merges like a leader that has not heard from the cloud. */
  private void merge() {
    edge.seal();
    PipeFloor floor =
        PipeFloor.of(edge.image(), pipe.id().number(), 0, 0, pipe.deletions(), Set.of());
    edge.mergeAllBut(link.settles ? floor.unmerged() : Set.of());
    cloud.mergeAll();
    mixed = true;
  }

  private void alter() {
    var others = new PipeSelection(List.of(PathPattern.parse(DEVICE + ".other")), TimeRange.ALL);
    pipe =
        new DirectPipe.Definition(
            pipe.id(),
            pipe.scope().alteredTo(selected() ? others : PipeSelection.ALL),
            pipe.deletions());
    mixed = true;
  }

  private void recreate(boolean deletions) {
    if (deletions && !(pipe.deletions() && selected())) {
      each(PointModel::sendMissedDeletions);
    }
    link.drop(pipe);
    pipe = link.create(pipe.id().number() + 1, deletions);
  }

  private boolean selected() {
    return pipe.scope().selection().equals(PipeSelection.ALL);
  }

  private void send(boolean finished) throws IOException, StatusException {
    link.send(pipe, !finished);
    var transfer = new PointModel.Transfer(selected(), pipe.deletions(), finished, mixed);
    Map<Long, Long> shown = cloud.values();
    for (Point point : points) {
      long value = shown.getOrDefault(point.time, PointModel.NONE);
      Set<Long> allowed = point.model.allowed(transfer);
      if (!allowed.contains(value)) {
        throw new AssertionError(
            "%s: the cloud shows %d instead of %s".formatted(point.changes, value, allowed));
      }
      point.model.observe(value);
    }
    mixed &= !(finished && selected());
  }

  private void each(Consumer<PointModel> effect) {
    points.forEach(point -> effect.accept(point.model));
  }

  @Override
  public void close() {
    edge.close();
    cloud.close();
  }
}
