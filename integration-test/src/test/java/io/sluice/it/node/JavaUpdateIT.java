package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The system's package manager replaces Java while a node runs. */
@Tag("storage")
class JavaUpdateIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void backupsContinue() throws Exception {
    Path java = CLUSTERS.folder().resolve("java");
    Programs.run("cp", "-a", System.getProperty("java.home"), java.toString());
    LocalNode node =
        CLUSTERS
            .withEnvironment(
                "cloud",
                Map.of("backup_target", CLUSTERS.folder().resolve("target").toString()),
                Map.of("JAVA_HOME", java.toString()))
            .addStandalone();
    node.start();

    // The helper of another version refuses the requests of the running JVM.
    Files.writeString(java.resolve("lib/jspawnhelper"), "#!/bin/sh\nexit 1\n");
    node.maintain("backup", "--init");

    try (Sql sql = Sql.at(node)) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(sql.table("SHOW BACKUP").only("State")).isEqualTo("OK"));
    }
  }
}
