package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sink attributes for the order of a backlog, a budget, a schedule and a proxy. */
class SinkLinkTest extends ExecutedStatements {
  private static final String PROXY =
      "proxy='gate:3128', proxy_user='box', proxy_password='secret'";

  @Test
  void everyAttributeButThePasswordIsShown() throws StatusException {
    run(
        "CREATE PIPESINK s AS IoTDB (BACKLOG_ORDER='Live_First', priority='root.a.alarm.**, root.**.trip', byte_budget='5GB/month',"
            + " rate_schedule='sat 00-24 pause', time_zone='Europe/Berlin', "
            + PROXY
            + ")");
    assertThat(ask("SHOW PIPESINKS"))
        .contains(
            "port=6667,backlog_order='live_first',priority='root.a.alarm.**, root.**.trip',byte_budget='5GB/month',"
                + "rate_schedule='sat 00-24 pause',time_zone='Europe/Berlin',proxy='gate:3128',proxy_user='box'")
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backlog_order|newest",
        "priority|alarm",
        "priority|root.a.b,",
        "priority|root.a.`b",
        "byte_budget|500MB",
        "byte_budget|5MB/week",
        "byte_budget|0MB/day",
        "byte_budget|-1MB/day",
        "rate_schedule|mon 08-18 0",
        "time_zone|Berlin",
        "proxy|gate",
        "proxy|gate:70000",
        "proxy|http://box:secret@gate:3128",
        "proxy|a b:1",
        "proxy_user|box",
        "proxy_password|secret"
      })
  void anInvalidAttributeIsNamedAndChangesNothing(String name, String value)
      throws StatusException {
    run("CREATE PIPESINK s AS IoTDB (port=1)");
    String attributes = " (compression='zstd', " + name + "='" + value + "')";
    for (String statement : List.of("ALTER PIPESINK s", "CREATE PIPESINK t AS IoTDB")) {
      assertThatThrownBy(() -> execute(statement + attributes))
          .isInstanceOf(StatusException.class)
          .hasMessageContaining(name)
          .hasMessageNotContaining("secret");
    }
    assertThat(cluster.configNode.sinkOptions).isNull();
  }

  @Test
  void aSyntaxErrorDoesNotRepeatTheProxyPassword() {
    assertThatThrownBy(() -> execute("ALTER PIPESINK s (proxy_password 'secret')"))
        .hasMessageNotContaining("secret");
  }

  @Test
  void theProxyPasswordIsNotSentToAnotherProxyUnlessItIsRepeated() throws StatusException {
    run("CREATE PIPESINK s AS IoTDB (" + PROXY + ")", "ALTER PIPESINK s (proxy_password='new')");
    assertThatThrownBy(() -> execute("ALTER PIPESINK s (proxy='other:3128')"))
        .hasMessageContaining("Specify proxy_password again");
    run(
        "ALTER PIPESINK s (proxy='other:3128', proxy_password='new')",
        "ALTER PIPESINK s (proxy='')");
  }

  @Test
  void iotdbCannotGetDataOutOfOrder() throws StatusException {
    cluster.sinkProbe.iotdb.add(7000);
    run(
        "CREATE PIPESINK iotdb AS IoTDB (port=7000, byte_budget='1GB/day')",
        "CREATE PIPESINK sluice AS IoTDB (port=7001, backlog_order='live_first')");
    for (String statement :
        List.of(
            "CREATE PIPESINK t AS IoTDB (port=7000, backlog_order='live_first')",
            "ALTER PIPESINK iotdb (priority='root.a.**')",
            "ALTER PIPESINK sluice (port=7000)",
            "CREATE PIPE p WITH SINK ('node-urls'='127.0.0.1:7000', 'realtime-first'='true')")) {
      assertThatThrownBy(() -> execute(statement)).hasMessageContaining("127.0.0.1:7000 is IoTDB");
    }
  }

  @Test
  void realtimeFirstIsTheBacklogOrder() throws StatusException {
    run("CREATE PIPE p WITH SINK ('node-urls'='cloud:6667', 'sink.realtime-first'='true')");
    assertThat(cluster.configNode.sinkOptions.getLinkAttributes())
        .isEqualTo(Map.of("backlog_order", "live_first"));
    run("ALTER PIPE p REPLACE SINK ('node-urls'='cloud:6667')");
    assertThat(cluster.configNode.sinkOptions.getLinkAttributes())
        .isEqualTo(Map.of("backlog_order", ""));
  }

  @Test
  void anOlderClusterAcceptsOnlyTheDefaults() throws StatusException {
    cluster.features = new ClusterFeatures(3, List.of());
    run("CREATE PIPESINK s AS IoTDB (backlog_order='in_order', priority='')");
    refused(
        "ALTER PIPESINK s (priority='root.a.**')",
        "300: " + cluster.features.rejection(Feature.DEFERRED_BACKLOGS));
    refused(
        "ALTER PIPESINK s (byte_budget='1GB/day')",
        "300: " + cluster.features.rejection(Feature.LINK_POLICIES));
  }

  @Test
  void aPasswordAloneBelongsToTheUserOfTheSink() throws StatusException {
    run(
        "CREATE PIPESINK s AS IoTDB (user='edge', password='old')",
        "CREATE PIPESINK anonymous AS IoTDB",
        "ALTER PIPESINK s (password='new')");
    assertThat(cluster.configNode.sinkOptions.getUser()).isEqualTo("edge");
    assertThat(cluster.configNode.sinkOptions.getPasswordKey())
        .isEqualTo(PasswordKey.of("edge", "new").bytes().toArray());
    assertThatThrownBy(() -> execute("ALTER PIPESINK anonymous (password='new')"))
        .hasMessageContaining("Specify both user and password");
  }
}
