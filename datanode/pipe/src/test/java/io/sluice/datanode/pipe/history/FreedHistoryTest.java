package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A receiver is restored to before a step that has sent it old points. */
class FreedHistoryTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void freedPointsOfAResendAreLostOnlyWithIt(boolean backedUp) throws Exception {
    var edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    var cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    try {
      var link = new DirectPipe(edge, cloud, folder);
      DirectPipe.Definition pipe = link.create(1, false);
      String device = DirectRegion.DATABASE + ".d";
      edge.apply(Writes.row(device, "s", 7, 1));
      edge.seal();
      link.send(pipe, false);
      cloud.apply(new LogEntry.DeleteData(PipeSelection.ALL.patterns(), TimeRange.ALL));
      cloud.seal();
      cloud.backUp();
      edge.apply(new LogEntry.SendAgain(1, List.of(new Resend.Part(device, TimeRange.ALL))));
      long position = link.send(pipe, false);
      if (backedUp) {
        cloud.seal();
        cloud.backUp();
      }
      edge.order(
          ExpiryPlan.removal(edge.image().files(), position, 8).orElseThrow(),
          List.of(new FreedRanges.Pipe(1, PipeSelection.ALL, false, position)));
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
}
