package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Copies the home of a joined edge that the cloud does not manage. */
@Tag("fleet")
class CopiedEdgeIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String READINGS = "SELECT t FROM root.site1.plant.oven";

  private JoinableCloud cloud;

  @Test
  void aCopyKeepsItsReadingsUntilItIsConfirmed() throws Exception {
    LocalNode edge = CLUSTERS.named("edge").addStandalone();
    edge.begin();
    LocalNode receiver = CLUSTERS.named("cloud").addStandalone();
    receiver.start();
    cloud = JoinableCloud.create(receiver, "127.0.0.1");
    edge.awaitReady();
    edge.maintain("join", cloud.address(), cloud.token("uses=1"), "--name", "site1");
    run(edge, "ALTER PIPESINK cloud (heartbeat_interval_seconds=1)", reading(1));
    cloud.awaitColumn(READINGS, "Time", "1");
    edge.kill9();

    LocalNode copy = startCopy(edge, "copy");
    run(copy, reading(2), "FLUSH", "STOP PIPE to_cloud", "START PIPE to_cloud");
    String problem = awaitProblem(copy);
    assertThatThrownBy(() -> run(copy, "REPAIR PIPE to_cloud"))
        .hasMessageContaining("new-identity");
    eventually(() -> assertThat(cloud.column("SHOW PROBLEMS", "Text")).contains(problem));

    edge.start();
    run(edge, reading(3));
    cloud.awaitColumn(READINGS, "Time", "1", "3");
    cloud.awaitColumn("SHOW SENDERS", "State", "BEHIND", "ONLINE");
    edge.kill9();

    cloud.run(statement(problem, "START SENDERS \\S+ PIPE \\w+"));
    cloud.awaitColumn(READINGS, "Time", "1", "2", "3");
    cloud.awaitColumn("SHOW SENDERS", "Pipe", "to_cloud");
    copy.kill9();
    copy.start();
    run(copy, reading(4));
    cloud.awaitColumn(READINGS, "Time", "1", "2", "3", "4");
    copy.kill9();

    assertThatAWaitingCopyAnnouncesNoDrop(copy);
  }

  private void assertThatAWaitingCopyAnnouncesNoDrop(LocalNode original) throws Exception {
    LocalNode copy = startCopy(original, "second");
    String problem = awaitProblem(copy);
    run(
        copy,
        reading(5),
        "DROP PIPE to_cloud",
        "CREATE PIPE p TO cloud WITH prefix='root.site1'",
        "START PIPE p");
    copy.kill9();
    copy.start();
    assertThat(awaitProblem(copy)).isEqualTo(problem);
    eventually(() -> assertThat(cloud.column("SHOW PROBLEMS", "Text")).contains(problem));
    assertThat(cloud.column("SHOW SENDERS WHERE Pipe = 'to_cloud'", "Cause"))
        .singleElement()
        .asString()
        .doesNotContain("dropped");
    assertThat(cloud.column(READINGS, "Time")).doesNotContain("5");

    run(copy, statement(problem, "SET CONFIGURATION \\S+"));
    cloud.awaitColumn(READINGS, "Time", "1", "2", "3", "4", "5");
    eventually(
        () -> assertThat(column(copy, "SHOW PROBLEMS", "Code")).doesNotContain("UNCONFIRMED_COPY"));
  }

  private static LocalNode startCopy(LocalNode original, String name) throws Exception {
    LocalNode copy = CLUSTERS.named(name).addStandalone();
    copy.set("cluster_name", "edge");
    Files.createDirectories(copy.home());
    try (Stream<Path> files = Files.walk(original.home().resolve("data"))) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.home().resolve(original.home().relativize(file)));
      }
    }
    copy.start();
    return copy;
  }

  /** Returns the text of the problem. */
  private static String awaitProblem(LocalNode copy) throws Exception {
    eventually(() -> assertThat(column(copy, "SHOW PIPES", "Message")).contains("ERROR"));
    String query = "SHOW PROBLEMS WHERE Code = 'UNCONFIRMED_COPY'";
    eventually(() -> assertThat(column(copy, query, "Text")).hasSize(1));
    return column(copy, query, "Text").getFirst();
  }

  private static String statement(String problem, String pattern) {
    List<String> found =
        Pattern.compile(pattern).matcher(problem).results().map(MatchResult::group).toList();
    assertThat(found).as(problem).hasSize(1);
    return found.getFirst();
  }

  private static String reading(int time) {
    return "INSERT INTO root.plant.oven(time, t) VALUES (%d, 1)".formatted(time);
  }
}
