package io.sluice.datanode.replication;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.storage.region.store.IncomingImage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log whose entries 0 to 20 have term 2, and a manifest with another term at entry 10. */
class LogConsistencyTest {
  @TempDir Path region;
  private final LogConsistency log = new LogConsistency(Path.of("raft"));

  @BeforeEach
  void addEntries() {
    for (long index = 0; index <= 20; index++) {
      log.add(2, index);
    }
  }

  @Test
  void theReplicasOwnManifestMustHaveTheTermOfTheLog() {
    assertThatThrownBy(() -> log.requireEntry(3, 10, region))
        .hasMessageContaining("different histories");
  }

  /** A deposed leader stopped after it had copied some of the regions of its shared log. */
  @Test
  void aCopiedManifestMayOverlapEntriesThatWereNeverCommitted() throws IOException {
    IncomingImage.noteInstalled(region, 10);
    assertThatCode(() -> log.requireEntry(3, 10, region)).doesNotThrowAnyException();
  }

  @Test
  void aCopiedManifestMustNotHaveAnEarlierTermThanTheLog() throws IOException {
    IncomingImage.noteInstalled(region, 10);
    assertThatThrownBy(() -> log.requireEntry(1, 10, region))
        .hasMessageContaining("different histories");
  }
}
