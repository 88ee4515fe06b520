package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Data directories that released versions wrote; {@code docs/formats/README.md} describes them. */
final class ReleasedData {
  private ReleasedData() {}

  /** Starts a standalone node of this build on the data in an archive among the resources. */
  static LocalNode start(TestClusters clusters, String resource) throws Exception {
    LocalNode node = clusters.named("defaultCluster").addStandalone();
    unpack(resource, node);
    node.start();
    return node;
  }

  /** Extracts an archive among the resources into the home directory of a node. */
  static void unpack(String resource, LocalNode node) throws Exception {
    Path archive = Files.createDirectories(node.home()).resolve(resource);
    try (InputStream in = ReleasedData.class.getResourceAsStream(resource)) {
      Files.copy(in, archive);
    }
    Process tar =
        new ProcessBuilder("tar", "xzf", archive.toString(), "-C", node.home().toString())
            .inheritIO()
            .start();
    assertThat(tar.waitFor()).isZero();
  }
}
