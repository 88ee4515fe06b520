package io.sluice.confignode;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.file.DurableFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("essential")
class NodeFolderTest {
  @TempDir Path folder;

  private void startAndStop() throws Exception {
    ConfigNodeOptions options =
        ConfigNodeOptions.initialMember(folder, "edge").withTuning(Tunings.QUICK);
    try (ConfigNode node = new ConfigNode(options, new SimpleMeterRegistry())) {
      node.start();
    }
  }

  @Test
  void aNodeThatLostItsLogDoesNotFoundAnEmptyCluster() throws Exception {
    startAndStop();
    DurableFiles.deleteTree(folder.resolve("raft"));

    assertThatIOException()
        .isThrownBy(this::startAndStop)
        .withMessageContainingAll("metadata log", "is missing", "from a backup");
  }
}
