package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.sender.port.Pace;
import io.sluice.sync.sender.port.Wanted;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A receiver loses freed points that its pipe had not sent at their own log index. */
class FreedHistoryTest {
  private static final String DEVICE = DirectRegion.DATABASE + ".d";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void freedPointsOfAResendAreLostOnlyWithIt(boolean backedUp) throws Exception {
    var edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    var cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    try {
      var link = new DirectPipe(edge, cloud, folder);
      DirectPipe.Definition pipe = link.create(1, false);

      edge.apply(Writes.row(DEVICE, "s", 7, 1));
      edge.seal();
      link.send(pipe, false);
      cloud.apply(new LogEntry.DeleteData(PipeSelection.ALL.patterns(), TimeRange.ALL));
      cloud.seal();
      cloud.backUp();
      edge.apply(new LogEntry.SendAgain(1, List.of(new Resend.Part(DEVICE, TimeRange.ALL))));
      long position = link.send(pipe, false);
      if (backedUp) {
        cloud.seal();
        cloud.backUp();
      }
      expire(edge, position);
      cloud.restore();
      link.send(pipe, false);

      assertThat(cloud.values()).hasSize(backedUp ? 1 : 0);
      assertThat(edge.image().removals().losses())
          .hasSize(backedUp ? 0 : 1)
          .allMatch(loss -> loss.times().contains(7));
    } finally {
      edge.close();
      cloud.close();
    }
  }

  @Test
  void aLostReceivingRegionLacksWhatAnEarlierPipeHadDelivered() throws Exception {
    var edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    var cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    try {
      var link = new DirectPipe(edge, cloud, folder);
      DirectPipe.Definition first = link.create(1, false);
      edge.apply(Writes.row(DEVICE, "s", 7, 1));
      edge.seal();
      expire(edge, link.send(first, false));
      link.drop(first);
      DirectPipe.Definition second = link.create(2, false);
      edge.apply(Writes.row(DEVICE, "s", 9, 1));
      edge.seal();
      long position = link.send(second, false);
      assertThat(edge.image().removals().losses()).isEmpty();

      // Another receiving region still knows how far the delivery had come.
      edge.source(folder)
          .openNextAfter(
              0,
              new Wanted(
                  2,
                  second.scope(),
                  false,
                  cloud.id(),
                  0,
                  Optional.empty(),
                  position,
                  0,
                  new Pace(new BacklogOrder(false, List.of()), false, Pace.Lag.NONE),
                  true,
                  0));
      assertThat(edge.image().removals().losses())
          .extracting(Loss::times)
          .containsExactly(new TimeRange(7, 7));
    } finally {
      edge.close();
      cloud.close();
    }
  }

  private static void expire(DirectRegion edge, long position) throws Exception {
    edge.order(
        ExpiryPlan.removal(edge.image().files(), position, 8).orElseThrow(),
        List.of(new FreedRanges.Pipe(1, PipeSelection.ALL, false, position)));
  }

  @Test
  void aNewPipeHasLostNothingIfItsPredecessorKeptTheQuarantinedSeries() throws Exception {
    var edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    var cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    try {
      var link = new DirectPipe(edge, cloud, folder);
      DirectPipe.Definition pipe = link.create(1, false);
      edge.apply(
          new LogEntry.QuarantineSeries(
              1, 1, 0, List.of(new SeriesConflict(DEVICE, "held", "rejected"))));
      edge.apply(Writes.row(DEVICE, "s", 7, 1));
      edge.apply(Writes.row(DEVICE, "held", 8, 2));
      edge.seal();
      long position = link.send(pipe, false);
      var points =
          new FreeablePoints(PipeSelection.ALL, Set.of(new SeriesKey(DEVICE, "held")))
              .within(TimeRange.before(9));
      edge.order(
          new LogEntry.FreePoints(edge.image().files().get(0).end(), 0, points),
          List.of(new FreedRanges.Pipe(1, PipeSelection.ALL, false, position)));
      link.drop(pipe);
      link.send(link.create(2, false), false);

      assertThat(edge.values()).containsOnlyKeys(8L);
      assertThat(cloud.values()).containsOnlyKeys(7L, 8L);
      assertThat(edge.image().removals().losses()).isEmpty();
    } finally {
      edge.close();
      cloud.close();
    }
  }
}
