package io.sluice.storage.tsfile.read;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.file.DurableFiles;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFilesTest {
  @TempDir Path folder;

  /**
   * The reader is not told about deleted files of a dropped database, so unused files must be
   * closed after a while.
   */
  @Test
  void aFileThatNobodyReadsAnyMoreIsClosed() throws Exception {
    Path path = Files.write(folder.resolve("a.tsfile"), new byte[100]);
    FileKey key = new FileKey(path, 100, DurableFiles.crc32c(path));
    try (OpenFiles files = new OpenFiles(10, true, Duration.ofMillis(100))) {
      OpenTsFile read = files.read(key, file -> file);
      Files.delete(path);
      Awaitility.await().until(() -> files.count() == 0);
      Awaitility.await()
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> read.check(key))
                      .isInstanceOf(ClosedChannelException.class));
    }
  }
}
