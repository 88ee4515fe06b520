package io.sluice.datanode.replication.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFoldersTest {
  /** A leader with a lost region gives no copy, which the quorum for a replay may need. */
  @Test
  void aRemovedRegionIsNotLostAfterARestart(@TempDir Path log) throws IOException {
    UUID deleted = UUID.randomUUID();
    UUID missing = UUID.randomUUID();
    SharedFolders folders = new SharedFolders(log);
    Files.createDirectory(folders.of(deleted));
    folders.record(Map.of(deleted, 0L, missing, 0L), Set.of());

    folders.removeEnded(deleted);

    SharedFolders reopened = new SharedFolders(log);
    assertThat(reopened.lost()).containsExactly(missing);
    assertThat(reopened.ended()).containsExactly(deleted);
    assertThat(reopened.present()).isEmpty();
  }
}
