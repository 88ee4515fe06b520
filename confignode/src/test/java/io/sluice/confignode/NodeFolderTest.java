package io.sluice.confignode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("essential")
class NodeFolderTest {
  @TempDir Path folder;

  private void startAndStop() throws Exception {
    ConfigNodeOptions options =
        ConfigNodeOptions.initialMember(folder, "edge").withTuning(Tunings.ALONE);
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

  @Test
  void aNodeThatLostItsIdentityStartsOnceTheFileIsBack(@TempDir Path backup) throws Exception {
    startAndStop();
    Path identity = folder.resolve("identity");
    Path saved = Files.move(identity, backup.resolve("identity"));

    assertThatIOException()
        .isThrownBy(this::startAndStop)
        .withMessageContainingAll(identity + " is missing", "from any backup");
    assertThat(identity).doesNotExist();

    Files.move(saved, identity);
    startAndStop();
  }

  /** Linux assigns the ports from 32768 upward to any process, also while the node is stopped. */
  @Test
  void chosenRaftPortIsBelowTheEphemeralRange() throws Exception {
    startAndStop();

    try (var node = new NodeFolder(folder)) {
      assertThat(node.identity().orElseThrow().raftPort()).isBetween(1024, 32_767);
    }
  }

  @Test
  void onlyAnUnconfirmedClusterIsDiscarded(@TempDir Path directory) throws IOException {
    var identity = new NodeFolder.NodeIdentity(new UUID(1, 1), "cloud", 0, 1);
    try (var node = new NodeFolder(directory)) {
      node.write(identity);
      node.markTentative(new UUID(2, 2));
      node.discardIfTentative();
      assertThat(node.identity()).contains(identity);

      node.markTentative(identity.clusterId());
      node.discardIfTentative();
      assertThat(node.identity()).isEmpty();
    }
  }
}
