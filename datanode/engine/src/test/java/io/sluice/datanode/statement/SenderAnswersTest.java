package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderPeer;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SenderAnswersTest extends ExecutedStatements {
  private SenderInfo add(int number, SenderState state, long minutesAgo) {
    SenderInfo sender =
        new SenderInfo(
                new SenderPipe("id" + number, "site" + number, "p", 1, number, "", 30),
                new SenderPeer("10.0.0.1", "edge", "", "0.3.0"),
                state,
                "",
                FakeCluster.NOW_MS - minutesAgo * 60_000)
            .setStatus(PipeStatus.RUNNING);
    cluster.configNode.senders.add(sender);
    return sender;
  }

  @BeforeEach
  void addSenders() {
    add(1, SenderState.REFUSED, 0);
    add(2, SenderState.SILENT, 90).setBacklog(new SenderBacklog(500, 0, 0));
    add(3, SenderState.ONLINE, 0).setBacklog(new SenderBacklog(0, 0, 0));
    add(4, SenderState.SILENT, 900).setRetired(true);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "\"\"|123",
        "WHERE state = 'silent'|2",
        "WHERE State != 'ONLINE' LIMIT 1 OFFSET 1|2",
        "WHERE State NOT IN ('SILENT', 'REFUSED') OR Name LIKE '%1'|13",
        "WHERE User = 'edge' AND Version REGEXP '^0.3' AND Pipe = 'p' AND Certificate IS NULL|123",
        "WHERE LastContact < now() - 1h|2",
        "WHERE LastContact > '2020-01-01T00:00:00' AND 100 < BacklogBytes|2",
        "WHERE NOT BacklogBytes > 100|3",
        "WHERE NOT (BacklogBytes BETWEEN 0 AND 0.5 AND State = 'ONLINE')|12",
      })
  void whereAndLimitSelectRows(String clauses, String sites) throws StatusException {
    String shown =
        Pattern.compile("(?<=site)\\d")
            .matcher(ask("SHOW SENDERS " + clauses))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.joining());
    assertThat(shown).isEqualTo(sites);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "Colour = 'red'|there is no column Colour",
        "State = SILENT|State must be compared with a text in quotes",
        "BacklogBytes > 'many'|BacklogBytes must be compared with a number",
        "LastData < 'soon'|LastData must be compared with a time",
        "Name REGEXP '('|the regular expression is malformed",
        "Name|each condition must compare a column with a constant",
      })
  void anInvalidConditionIsExplained(String condition, String reason) {
    assertThatThrownBy(() -> ask("SHOW SENDERS WHERE " + condition)).hasMessageContaining(reason);
  }

  @Test
  void showPipesReflectsTheStatesAndListsASenderThatWasNeverAccepted() throws StatusException {
    for (int number = 2; number <= 4; number++) {
      cluster.received.add(
          new ReceivedPipe("p", number, "10.0.0.1", PipeStatus.RUNNING, "root.a", PipeHealth.NORMAL)
              .setClusterId("id" + number));
    }
    assertThat(ask("SHOW PIPES"))
        .containsSubsequence(
            "Database=''", "ERROR", "Sender='site2'", "WARN", "Sender='site3'", "NORMAL")
        .doesNotContain("site4");
  }

  @Test
  void showPipesAtEveryNodeReportsARefusalThatOnlyOneNodeHasSeen() throws StatusException {
    cluster.received.add(
        new ReceivedPipe("p", 1, "10.0.0.1", PipeStatus.RUNNING, "root.a", PipeHealth.NORMAL)
            .setClusterId("id1"));
    assertThat(ask("SHOW PIPES")).contains("ERROR").doesNotContain("NORMAL", "Database=''");
  }

  @Test
  void theStatementsWaitForTheUpgradeOfAllNodes() {
    cluster.features = new ClusterFeatures(FeatureLevels.OF_0_2_0, List.of());
    refused("SHOW SENDERS", "300: " + cluster.features.rejection(Feature.SENDER_TABLE));
    refused("DROP SENDER 'a-1' PIPE p", "300: " + cluster.features.rejection(Feature.SENDER_TABLE));
    refused(
        "CREATE PIPESINK s AS IoTDB (heartbeat_interval_seconds=5)",
        "300: " + cluster.features.rejection(Feature.HEARTBEAT_INTERVALS));
  }
}
