package io.sluice.common.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveLogTest {
  @TempDir Path folder;
  private WrittenLog original;
  private WrittenLog copy;
  private LiveLog live;

  @BeforeEach
  void createLogs() throws IOException {
    original = new WrittenLog(folder.resolve("original"));
    copy = new WrittenLog(folder.resolve("copy"));
    live = new LiveLog(original.group);
  }

  @AfterEach
  void close() throws IOException {
    live.close();
  }

  private long copyFrom(long durableIndex) throws IOException {
    LiveLog.Sink sink =
        (name, content) -> {
          byte[] bytes = new byte[content.remaining()];
          content.get(bytes);
          Files.write(copy.file(name), bytes);
        };
    return live.copy(durableIndex, sink).index();
  }

  @Test
  void segmentsThatAreClosedAndPurgedMeanwhileAreCopied() throws IOException {
    original.write("log_1-3", 1, 3, 100);
    original.write("log_inprogress_4", 4, 6, 100);
    live.holdSegments();
    Files.delete(original.file("log_1-3"));
    Files.move(original.file("log_inprogress_4"), original.file("log_4-6"));
    original.write("log_inprogress_7", 7, 8, 100);

    assertThat(copyFrom(2)).isEqualTo(8);
    assertThat(copy.names()).containsExactly("log_2-3", "log_4-6", "log_inprogress_7");
    assertThat(copy.read()).containsExactly(2L, 3L, 4L, 5L, 6L, 7L, 8L);
  }

  @Test
  void segmentsBeforeTheDurableIndexAreSkipped() throws IOException {
    original.write("log_1-3", 1, 3, 100);
    original.write("log_inprogress_4", 4, 6, 100);

    copyFrom(4);

    assertThat(copy.read()).containsExactly(4L, 5L, 6L);
  }

  @Test
  void missingEntriesAreReported() throws IOException {
    original.write("log_4-6", 4, 6, 100);
    original.write("log_inprogress_9", 9, 9, 100);

    assertThatThrownBy(() -> copyFrom(1)).hasMessageContaining("entry 2 is missing");
    assertThatThrownBy(() -> copyFrom(4)).hasMessageContaining("entry 7 cannot be read");
  }

  @Test
  void halfWrittenLastEntryIsLeftOut() throws IOException {
    List<Integer> offsets = original.write("log_inprogress_1", 1, 3, 100);
    original.change("log_inprogress_1", bytes -> Arrays.copyOf(bytes, offsets.get(2) + 50));

    assertThat(copyFrom(0)).isEqualTo(2);
    assertThat(copy.read()).containsExactly(1L, 2L);
  }

  @Test
  void corruptEntryIsNotMistakenForTheEnd() throws IOException {
    List<Integer> offsets = original.write("log_inprogress_1", 1, 3, 100);
    original.change(
        "log_inprogress_1",
        bytes -> {
          bytes[offsets.get(1) + 50] ^= 1;
          return bytes;
        });

    assertThatThrownBy(() -> copyFrom(0)).hasMessageContaining("entry 2 cannot be read");
  }
}
