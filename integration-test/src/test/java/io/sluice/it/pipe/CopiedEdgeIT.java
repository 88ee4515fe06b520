package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.sluice.common.net.FreePorts;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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

    LocalNode copy = startCopy(edge, "copy", "edge");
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

  @Test
  void aCopyCallsNoWebhookAndMakesNoBackupUntilItIsConfirmed() throws Exception {
    var pings = new AtomicInteger();
    HttpServer webhook =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          pings.incrementAndGet();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    webhook.start();
    try (var ports = new FreePorts()) {
      LocalNode edge = CLUSTERS.named("watched").addStandalone();
      edge.start();
      run(
          edge,
          "CREATE PIPESINK cloud AS IoTDB (host='127.0.0.1', port=%d)"
              .formatted(ports.take(1).getFirst()),
          "CREATE PIPE to_cloud TO cloud",
          "CREATE WEBHOOK alive WITH format='ping', url='http://127.0.0.1:%d/', interval='1s'"
              .formatted(webhook.getAddress().getPort()));
      edge.stop();
      pings.set(0);

      LocalNode copy = startCopy(edge, "silent", "watched");
      Path target = CLUSTERS.folder().resolve("backups");
      run(copy, "SET CONFIGURATION 'backup_target'='" + target + "'");
      copy.maintain("backup", "--init");
      List<Path> initialized = filesIn(target);
      eventually(() -> assertThat(column(copy, "SHOW BACKUP", "State")).containsExactly("OFF"));
      String reason = column(copy, "SHOW BACKUP", "Message").getFirst();
      assertThatThrownBy(() -> run(copy, "START BACKUP")).hasMessageContaining(reason);
      assertThatThrownBy(() -> run(copy, "VERIFY WEBHOOK alive")).hasMessageContaining(reason);
      await()
          .during(Duration.ofSeconds(5))
          .until(() -> pings.get() == 0 && filesIn(target).equals(initialized));

      run(copy, statement(reason, "SET CONFIGURATION \\S+"));
      eventually(() -> assertThat(column(copy, "SHOW BACKUP", "State")).containsExactly("OK"));
      eventually(() -> assertThat(pings).hasPositiveValue());
    } finally {
      webhook.stop(0);
    }
  }

  private static List<Path> filesIn(Path directory) throws Exception {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.sorted().toList();
    }
  }

  private void assertThatAWaitingCopyAnnouncesNoDrop(LocalNode original) throws Exception {
    LocalNode copy = startCopy(original, "second", "edge");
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

  private static LocalNode startCopy(LocalNode original, String name, String clusterName)
      throws Exception {
    LocalNode copy = CLUSTERS.named(name).addStandalone();
    copy.set("cluster_name", clusterName);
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
