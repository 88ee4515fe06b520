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
    Path archive = clusters.folder().resolve(resource);
    try (InputStream in = ReleasedData.class.getResourceAsStream(resource)) {
      Files.copy(in, archive);
    }
    Files.createDirectories(node.home());
    Process tar =
        new ProcessBuilder("tar", "xzf", archive.toString(), "-C", node.home().toString())
            .inheritIO()
            .start();
    assertThat(tar.waitFor()).isZero();
    node.start();
    return node;
  }
}
