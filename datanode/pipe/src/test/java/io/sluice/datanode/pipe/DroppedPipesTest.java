package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails with this bug: a drop recorded with a wrong clock of 1970 is forgotten once the clock is
 * right.
 */
class DroppedPipesTest {
  @TempDir Path folder;

  private static PipeInfo pipe(long number) {
    PipeSinkInfo sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", 6667, 0);
    return new PipeInfo("p" + number, number, sink, 0, 0, false, PipeStatus.DROP);
  }

  @Test
  void noClockMakesADropForgotten() throws Exception {
    DroppedPipes dropped = new DroppedPipes(Files.createDirectories(folder));
    dropped.add(pipe(7));
    Files.setLastModifiedTime(folder.resolve("pipe-7"), FileTime.fromMillis(0));
    assertThat(dropped.untold()).extracting(PipeInfo::getNumber).containsExactly(7L);
  }

  @Test
  void theOldestOfTooManyGo() throws Exception {
    DroppedPipes dropped = new DroppedPipes(Files.createDirectories(folder));
    for (int number = 1; number <= DroppedPipes.KEPT_MAX + 1; number++) {
      dropped.add(pipe(number));
    }
    assertThat(dropped.untold())
        .hasSize(DroppedPipes.KEPT_MAX)
        .extracting(PipeInfo::getNumber)
        .doesNotContain(1L);
    assertThat(folder.resolve("pipe-1")).doesNotExist();
  }
}
