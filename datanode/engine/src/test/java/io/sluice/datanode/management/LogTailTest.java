package io.sluice.datanode.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.manage.AnswerTable;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTailTest {
  @TempDir Path directory;

  @Test
  void theLastLinesAreReturnedWithoutThoseAboutOtherSeries() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("node.log"),
            "old\n".repeat(100_000)
                + """
      user root created root.plant: done
      root.plant.oven.t rejects 'x'.
      root.plant.mixer.t rejects 'x'
      copied root.plant.oven.t to root.`a b`.c
      """);
    AnswerTable tail = new LogTail(ManagedSelection.parse("root.plant.oven.**")).of(file);
    assertThat(tail.rows())
        .hasSize(LogTail.LINES_MAX)
        .map(row -> row.get(0))
        .endsWith(
            "user root created root.plant: done",
            "root.plant.oven.t rejects 'x'.",
            LogTail.OMITTED,
            LogTail.OMITTED);
  }
}
