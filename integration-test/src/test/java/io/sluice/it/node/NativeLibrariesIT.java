package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Mounting with noexec needs privileges, so a regular file stands for an unusable directory. */
@Tag("storage")
class NativeLibrariesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void aNodeWritesFilesWithoutATemporaryDirectory() throws Exception {
    LocalNode node = nodeWithUnusable("java.io.tmpdir", "hardened");
    node.start();
    assertWritesFiles(node);
  }

  @Test
  void aNodeWritesFilesWithoutTheNativeLibraryOfSnappy() throws Exception {
    LocalNode node = nodeWithUnusable("org.xerial.snappy.tempdir", "portable");
    node.start();
    assertWritesFiles(node);
  }

  @Test
  void aNodeThatCouldNotWriteFilesDoesNotStart() throws Exception {
    LocalNode node = nodeWithUnusable("ZstdNativePath", "unable");
    assertThatThrownBy(node::start)
        .hasMessageContainingAll("library of zstd cannot be loaded", "may be unsupported")
        .hasMessageNotContaining("mounted noexec");
  }

  private static void assertWritesFiles(LocalNode node) throws Exception {
    try (Sql sql = Sql.as("root", "root", node)) {
      sql.run("CREATE TIMESERIES root.a.d.z WITH DATATYPE=DOUBLE, COMPRESSOR=ZSTD");
      sql.run("CREATE TIMESERIES root.a.d.s WITH DATATYPE=DOUBLE, COMPRESSOR=SNAPPY");
      sql.run("INSERT INTO root.a.d(time, s, z) VALUES (1, 2, 3)");
      sql.run("FLUSH");
    }
    assertThat(node.tsFiles()).hasSize(1);
  }

  private static LocalNode nodeWithUnusable(String property, String name) throws Exception {
    Path file = Files.createFile(CLUSTERS.folder().resolve(property));
    return CLUSTERS
        .withEnvironment(name, Map.of(), Map.of("SLUICE_JAVA_OPTS", "-D" + property + "=" + file))
        .addStandalone();
  }
}
