package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Holdings;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.ReceiverReport;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.report.Shipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredPositionsTest {
  private static final UUID REGION = new UUID(0, 1);
  private static final UUID CLOUD = new UUID(0, 2);
  private static final PipeSpec PIPE = pipe(1, "cloud");
  private static final RegionImage IMAGE =
      RegionImage.EMPTY
          .replay(
              new Change.FileAdded(
                  new SealedFile(0, 5, Path.of("f"), 1, 0, TimeRange.ALL, Route.HERE)))
          .replay(new Change.Advanced(1, 9, 0));

  @TempDir Path folder;

  private static PipeSpec pipe(long number, String host) {
    return new PipeSpec("p", number, host, 1, 0, Long.MIN_VALUE, false);
  }

  private static Shipped at(long index, UUID receiver) {
    return new Shipped(1, "p", index, index, index, false, PipeSelection.ALL, receiver);
  }

  private void answered(long index) {
    var positions = new StoredPositions(folder.resolve("positions"));
    positions.update(PIPE, at(index, CLOUD), REGION, IMAGE);
    positions.save(List.of(PIPE), region -> true);
  }

  private long afterRestart(PipeSpec pipe, RegionImage image) {
    return new StoredPositions(folder.resolve("positions"))
        .update(pipe, at(0, null), REGION, image)
        .at()
        .index();
  }

  @Test
  void aPositionIsWrittenWhenItPassesAFileOrGoesBack() {
    answered(6);
    answered(7);
    assertThat(afterRestart(PIPE, IMAGE)).isEqualTo(6);
    answered(2);
    assertThat(afterRestart(PIPE, IMAGE)).isEqualTo(2);
  }

  @Test
  void itSaysNothingAboutAnotherPipeReceiverOrLog() {
    answered(6);
    assertThat(afterRestart(pipe(2, "cloud"), IMAGE)).isZero();
    assertThat(afterRestart(pipe(1, "other"), IMAGE)).isZero();
    assertThat(afterRestart(PIPE, RegionImage.EMPTY)).isZero();
  }

  @Test
  void aReportOutlastsLaterPositionsAndARestart() {
    var report = Optional.of(new ReceiverReport(Holdings.nothingOf("root.a"), 6, 1_000));
    var positions = new StoredPositions(folder.resolve("positions"));
    positions.update(PIPE, at(6, CLOUD), REGION, IMAGE);
    positions.reported(PIPE, REGION, report);
    positions.update(PIPE, at(7, CLOUD), REGION, IMAGE);
    positions.save(List.of(PIPE), region -> true);

    var restarted = new StoredPositions(folder.resolve("positions"));
    assertThat(restarted.update(PIPE, at(0, null), REGION, IMAGE).report()).isEqualTo(report);
  }

  @Test
  void aCorruptFileIsIgnored() throws IOException {
    answered(6);
    Path file = folder.resolve("positions");
    Files.writeString(file, Files.readString(file).replace(" 6 ", " 8 "));
    assertThat(afterRestart(PIPE, IMAGE)).isZero();
  }
}
