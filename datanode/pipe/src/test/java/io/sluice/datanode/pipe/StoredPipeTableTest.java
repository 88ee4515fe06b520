package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredPipeTableTest {
  @TempDir Path folder;

  private static PipeInfo pipe(long number, PipeStatus status, long changedAt) {
    PipeSinkInfo sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", 1, 0);
    return new PipeInfo("p" + number, number, sink, 0, 0, false, status).setChangedAt(changedAt);
  }

  private PipeTableFile file() {
    return new PipeTableFile(folder.resolve("pipes"));
  }

  @Test
  void aMissingCopyHasNoVersion() throws IOException {
    assertThat(new StoredPipeTable(folder).highestVersion()).isEqualTo(-1);
  }

  /** A baseline is recorded only for a pipe that is new to the running node. */
  @Test
  void aNewPipeIsLeftToTheTableThatFollowsTheFirstHeartbeat() throws IOException {
    file().write(new PipeTable(4, List.of(pipe(1, PipeStatus.RUNNING, 2))));
    PipeInfo stopped = pipe(1, PipeStatus.STOP, 6);

    new StoredPipeTable(folder)
        .update(new PipeTable(8, List.of(stopped, pipe(2, PipeStatus.RUNNING, 8))));

    assertThat(file().read()).contains(new PipeTable(4, List.of(stopped)));
  }

  @Test
  void anOlderCopyResumesNoStoppedOrDroppedPipe() throws IOException {
    PipeInfo dropped = pipe(2, PipeStatus.RUNNING, 4);
    file().write(new PipeTable(4, List.of(pipe(1, PipeStatus.RUNNING, 2), dropped)));
    PipeTable current = new PipeTable(8, List.of(pipe(1, PipeStatus.STOP, 6)));

    new StoredPipeTable(folder).update(current);

    assertThat(file().read()).contains(current);
    assertThat(new DroppedPipes(folder.resolve("dropped")).untold()).containsExactly(dropped);
  }

  @Test
  void theHighestVersionIncludesPipesThatAreAheadOfTheTable() throws IOException {
    file().write(new PipeTable(4, List.of(pipe(1, PipeStatus.RUNNING, 7))));
    assertThat(new StoredPipeTable(folder).highestVersion()).isEqualTo(7);
  }
}
