package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.entry.LogEntry;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pipes and their sinks: columns, texts and codes. */
class PipeAnswersTest extends ExecutedStatements {
  private static final String SINK =
      " Valid attributes: host, ip, port, user, password, keep_password, ssl, trust_store_path,"
          + " compression, rate_limit_bytes_per_second, heartbeat_interval_seconds, linger_ms,"
          + " backlog_order, priority, priority_linger_ms, byte_budget, rate_schedule, time_zone, proxy,"
          + " proxy_user, proxy_password, free_delivered, managed_selection, managed_kinds.";

  @Test
  void tlsIsRejectedBeforeAConfigNodeOf010CanDropIt() throws StatusException {
    cluster.features = new ClusterFeatures(FeatureLevels.OF_0_1_0, List.of());
    String rejection = "300: " + cluster.features.rejection(Feature.TLS_SINKS);
    run("CREATE PIPESINK plain AS IoTDB (ssl='false')");
    refused("CREATE PIPESINK b AS IoTDB (ssl='true')", rejection);
    refused("ALTER PIPESINK plain (ssl='true')", rejection);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "CREATE PIPESINK b AS IoTDB (ip='300.1.1.1',port=6667)"
            + "|1106: 300.1.1.1 is nonstandard IP address, only support IPv4 now.",
        "CREATE PIPESINK b AS IoTDB (ip='not an ip',port=6667)"
            + "|1106: not an ip is nonstandard IP address, only support IPv4 now.",
        "CREATE PIPESINK b AS IoTDB (ip='localhost')|1106: localhost is nonstandard IP"
            + " address, only support IPv4 now. For a DNS name, use host='localhost'.",
        "CREATE PIPESINK b AS IoTDB (ip='127.0.0.1.',port=6667)"
            + "|1106: 127.0.0.1. is nonstandard IP address, only support IPv4 now.",
        "CREATE PIPESINK b AS IoTDB (ip='127.0.0.1', user='u')|1106: Specify both user"
            + " and password, and leave neither empty. To connect without a user, specify"
            + " only user=''.",
        "CREATE PIPESINK b AS IoTDB (user='', password='p')|1106: Specify both user and"
            + " password, and leave neither empty. To connect without a user, specify only"
            + " user=''.",
        "CREATE PIPESINK b AS IoTDB (compression='gzip')|1106: compression='gzip' is"
            + " not supported. Use 'zstd', 'lz4' or 'none'.",
        "CREATE PIPESINK b AS IoTDB (rate_limit_bytes_per_second=fast)"
            + "|1106: rate_limit_bytes_per_second=fast has wrong format, require for INT64.",
        "ALTER PIPESINK a (rate_limit_bytes_per_second=1023)"
            + "|1106: rate_limit_bytes_per_second=1023 is out of range, require for 0 (no limit) or"
            + " at least 1024.",
        "ALTER PIPESINK a (heartbeat_interval_seconds=0)|1106: heartbeat_interval_seconds=0 is"
            + " invalid. Use a whole number from 1 to 3600.",
        "ALTER PIPESINK a (linger_ms=60001)|1106: linger_ms=60001 is invalid. Use a whole number from 0 to 60000.",
        "CREATE PIPESINK b AS IoTDB (heartbeat_interval_seconds=30s)|1106:"
            + " heartbeat_interval_seconds=30s is invalid. Use a whole number from 1 to 3600.",
        "CREATE PIPESINK b AS IoTDB (ssl='yes')"
            + "|1106: ssl='yes' is neither 'true' nor 'false'.",
        "CREATE PIPESINK b AS IoTDB (trust_store_path='ca.pem')"
            + "|1106: Attribute trust_store_path requires ssl='true'.",
        "ALTER PIPESINK none (port=6668)|1106: PIPESINK [none] does not exist",
        "ALTER PIPESINK a (speed=1)|1106: There is No attribute speed in IoTDB pipeSink." + SINK,
        "CREATE PIPESINK b AS IoTDB (host='999.1.1.1')"
            + "|1106: host='999.1.1.1' is neither a DNS name nor an IP address.",
        "CREATE PIPESINK b AS IoTDB (host='a b')"
            + "|1106: host='a b' is neither a DNS name nor an IP address.",
        "CREATE PIPESINK b AS IoTDB (host='1::2::3')"
            + "|1106: host='1::2::3' is neither a DNS name nor an IP address.",
        "CREATE PIPESINK b AS IoTDB (host='cloud', ip='127.0.0.1')|1106: Attributes ip"
            + " and host are alternatives. Specify only one of them.",
        "CREATE PIPESINK b AS IoTDB (ip='127.0.0.1',port='abc')"
            + "|1106: port=abc has wrong format, require for INT32.",
        "CREATE PIPESINK b AS IoTDB (ip='127.0.0.1',port=66.7)"
            + "|1106: port=66.7 has wrong format, require for INT32.",
        "CREATE PIPESINK b AS IoTDB (port=99999)"
            + "|1106: port=99999 is out of range, require for 1 to 65535.",
        "CREATE PIPESINK b AS IoTDB (port=0)"
            + "|1106: port=0 is out of range, require for 1 to 65535.",
        "CREATE PIPESINK b AS IoTDB (port=-1)"
            + "|1106: port=-1 is out of range, require for 1 to 65535.",
        "CREATE PIPESINK b AS IoTDB (ip='127.0.0.1',port=6667,foo='bar')"
            + "|1106: There is No attribute foo in IoTDB pipeSink."
            + SINK,
        "CREATE PIPESINK b AS IoTDB (ip='127.0.0.1',IP='127.0.0.2')"
            + "|1106: Attribute ip is given more than once.",
        "CREATE PIPESINK b AS Kafka|1106: PIPESINK type [Kafka] is not supported, only IoTDB is",
        "CREATE PIPESINK demo AS IoTDB|1106: PIPESINK [demo] already exists in IoTDB.",
        "DROP PIPESINK nosuch|1106: PIPESINK [nosuch] does not exist",
        "SHOW PIPESINK nosuch|1106: PIPESINK [nosuch] does not exist",
        "SHOW PIPESINK DEMO|1106: PIPESINK [DEMO] does not exist",
        "CREATE PIPE p TO nosuch|1107: PIPESINK [nosuch] does not exist",
        "START PIPE nosuch|1107: PIPE [nosuch] does not exist",
        "SHOW PIPE nosuch|1107: PIPE [nosuch] does not exist",
        "CREATE PIPE p TO demo WITH foo=bar|1107: Can not recognition attribute foo",
        "CREATE PIPE p TO demo WITH SyncDelOp='maybe'"
            + "|1107: SyncDelOp=maybe has wrong format, require for true or false.",
        "CREATE PIPE p TO demo FROM (select ** from root where s1>=3)"
            + "|701: Not support for this sql in pipe. The condition s1>=3 filters by value. Use only"
            + " a start time and an end time, joined by AND.",
        "STOP|700: Error occurred while parsing SQL to physical plan: line 1:4 no viable"
            + " alternative at input 'STOP' expecting {PIPE, PIPESERVER, SENDER, TASK, TRIGGER}",
      })
  void pipesAndSinksAreRefusedWithTheirTexts(String sql, String codeAndText) throws Exception {
    run("CREATE PIPESINK demo AS IoTDB");
    refused(sql, codeAndText);
  }

  @Test
  void sinksAreShownWithDefaults() throws Exception {
    run(
        "CREATE PIPESINK my_iotdb AS iotdb (IP='192.168.0.2',PORT=6668)",
        "CREATE PIPESINK demo AS IoTDB");
    assertThat(ask("SHOW PIPESINKS"))
        .isEqualTo(
            """
            |    Name| Type|                Attributes|
            |my_iotdb|IoTDB|ip='192.168.0.2',port=6668|
            |    demo|IoTDB|  ip='127.0.0.1',port=6667|
            """);
    assertThat(ask("SHOW PIPESINK demo")).hasLineCount(2).contains("|demo|");
    assertThat(ask("SHOW PIPESINKTYPE")).isEqualTo("| Type|\n|IoTDB|\n");
  }

  @Test
  void sinksWithTlsSaySo() throws Exception {
    run(
        "CREATE PIPESINK a AS IoTDB (ssl='true')",
        "CREATE PIPESINK b AS IoTDB (ssl='TRUE', trust_store_path='certs/cloud.pem')",
        "CREATE PIPESINK c AS IoTDB (ssl='false')");
    assertThat(ask("SHOW PIPESINKS"))
        .isEqualTo(
            """
            |Name| Type|                                                            Attributes|
            |   a|IoTDB|                                   ip='127.0.0.1',port=6667,ssl='true'|
            |   b|IoTDB|ip='127.0.0.1',port=6667,ssl='true',trust_store_path='certs/cloud.pem'|
            |   c|IoTDB|                                              ip='127.0.0.1',port=6667|
            """);
  }

  @Test
  void aSenderWithACertificateIsNamedByIt() throws Exception {
    cluster.received.add(
        new ReceivedPipe("r", 5, "10.0.0.1", PipeStatus.STOP, "root.v", PipeHealth.NORMAL)
            .setSubject("CN=edge-1"));
    assertThat(ask("SHOW PIPES")).contains("|Database='root.v',Certificate='CN=edge-1'|");
  }

  @Test
  void pipesAreShownOnBothSides() throws Exception {
    assertThat(ask("SHOW PIPES"))
        .isEqualTo("|CreateTime|Name|Role|Remote|Status|Attributes|Message|\n");
    zone = ZoneId.of("+08:00");
    run(
        "CREATE PIPESINK my_iotdb AS IoTDB",
        "CREATE PIPE p TO my_iotdb FROM (select ** from root where time>='2022-03-30 00:00:00')",
        "CREATE PIPE p2 TO my_iotdb WITH SyncDelOp=false",
        "START PIPE p");
    cluster.received.add(
        new ReceivedPipe(
            "r", 5, "192.168.11.11", PipeStatus.STOP, "root.vehicle", PipeHealth.ERROR));
    assertThat(ask("SHOW PIPES"))
        .isEqualTo(
            """
            |             CreateTime|Name|    Role|       Remote| Status|                                      Attributes|Message|
            |1970-01-01T08:00:00.005|   r|receiver|192.168.11.11|   STOP|                         Database='root.vehicle'|  ERROR|
            |2026-11-23T13:02:25.373|   p|  sender|     my_iotdb|RUNNING|SyncDelOp=false,DataStartTimestamp=1648569600000| NORMAL|
            |2026-11-23T13:02:25.374|  p2|  sender|     my_iotdb|   STOP|            SyncDelOp=false,DataStartTimestamp=0| NORMAL|
            """);
    assertThat(ask("SHOW PIPE r")).hasLineCount(2).contains("receiver");
    for (String sql :
        List.of("START PIPE r", "STOP PIPE r", "DROP PIPE r", "SHOW PIPE r DETAILS")) {
      refused(
          sql,
          "1107: PIPE [r] belongs to the sending cluster at 192.168.11.11. Run the"
              + " statement on that cluster.");
    }
    run("STOP PIPE p", "DROP PIPE p");
    refused("SHOW PIPE p", "1107: PIPE [p] does not exist");
    refused("CREATE PIPE p2 TO my_iotdb", "1107: PIPE [p2] is STOP, please retry after drop it.");
  }

  @Test
  void aPipeThatIsBeingCreatedIsNotSaidToBeMissing() {
    cluster.configNode.creating = "p";
    refused("START PIPE p", "1107: PIPE [p] has another statement under way, please retry.");
  }

  @Test
  void aPipesDetailsAreARowPerRegion() throws Exception {
    run("CREATE PIPESINK s AS IoTDB", "CREATE PIPE p TO s", "START PIPE p");
    DataNodeLocation node =
        new DataNodeLocation(
            2,
            new Endpoint("127.0.0.1", 6668),
            new Endpoint("127.0.0.1", 10731),
            new Endpoint("127.0.0.1", 10761));
    FeedDetails feed =
        new FeedDetails(
            "u", "root.a", PipeHealth.NORMAL, "", new Endpoint("h", 6667), true, 7, 9, 1, 500, 100);
    feed.setBytesSent(6)
        .setIotdbVersion("2.0.7")
        .setUnsealedRows(4)
        .setSecondsBehind(3)
        .setLiveLagSeconds(2)
        .setSecondsToGo(5)
        .setAcknowledgedAtMs(1_000);
    cluster.configNode.details =
        List.of(
            new PipeDetail(0, "root.a", node, PipeHealth.NORMAL, "").setFeed(feed),
            new PipeDetail(1, "root.a", node, PipeHealth.WARN, "no leader"));
    assertThat(ask("SHOW PIPE p DETAILS"))
        .isEqualTo(
            """
            |Region|Database|           DataNode| Status|Message|    Cause|Receiver|Position|LastDataIndex|FilesLeft|BytesLeft|UnsealedRows|BytesPerSecond|SecondsBehind|EstimatedSecondsToGo|    LastAcknowledgement|LastError|BytesSent|                     Delivery|LiveLagSeconds|
            |     0|  root.a|2 (127.0.0.1:10731)|RUNNING| NORMAL|         |  h:6667|       7|            9|        1|      500|           4|           100|            3|                   5|1970-01-01T00:00:01.000|     null|        6|at least once, to IoTDB 2.0.7|             2|
            |     1|  root.a|2 (127.0.0.1:10731)|RUNNING|   WARN|no leader|    null|    null|         null|     null|     null|        null|          null|         null|                null|                   null|     null|     null|                         null|          null|
            """);
    refused("SHOW PIPE nosuch DETAILS", "1107: PIPE [nosuch] does not exist");
    assertThat(ask("SHOW PIPE p DETAILS LIMIT 1")).hasLineCount(2).contains("|     0|");
    assertThat(ask("SHOW PIPE p DETAILS OF DATABASE root.a OFFSET 1"))
        .hasLineCount(2)
        .contains("no leader");
    assertThat(ask("SHOW PIPE p DETAILS OF DATABASE root.b")).hasLineCount(1);
    assertThat(ask("SHOW PIPES LIMIT 1 OFFSET 1")).hasLineCount(1);
  }

  private static QuarantinedRange held(String measurement, long rejoinIndex, TimeRange times) {
    SeriesKey key = new SeriesKey("root.a.d", measurement);
    return new QuarantinedRange(
        new QuarantinedSeries(key, 7, rejoinIndex, 1_000, "types differ"), times);
  }

  @Test
  void whatAPipeHoldsBackIsShownAndRejoinsWhenAsked() throws Exception {
    run("CREATE PIPESINK s AS IoTDB", "CREATE PIPE p TO s", "CREATE DATABASE root.a");
    FakeRegionAccess region = cluster.databases.get("root.a").get(0);
    int id =
        cluster.catalog().getRegions().stream()
            .filter(info -> info.getUuid().equals(region.id().toString()))
            .findFirst()
            .orElseThrow()
            .getId();
    Endpoint nowhere = new Endpoint("h", 1);
    DataNodeLocation node = new DataNodeLocation(2, nowhere, nowhere, nowhere);
    FeedDetails feed =
        new FeedDetails(
            "u", "root.a", PipeHealth.WARN, "", new Endpoint("h", 6667), true, 8, 9, 1, 500, 100);
    feed.setDatabaseRefused(true);
    cluster.configNode.details =
        List.of(
            new PipeDetail(id, "root.a", node, PipeHealth.WARN, "root.a.b is a database")
                .setFeed(feed));
    region.held =
        List.of(
            held("s", 0, new TimeRange(5, 2_000)),
            held("t", 9, null),
            held("arrived", 8, new TimeRange(5, 6)));
    assertThat(ask("SHOW PIPE p QUARANTINE"))
        .isEqualTo(
            """
            |Region|Database|    Series|    State|                  Since|SinceIndex|              FirstTime|               LastTime|                Reason|
            |     0|  root.a| root.a.**|     HELD|                   null|         9|                   null|                   null|root.a.b is a database|
            |     0|  root.a|root.a.d.s|     HELD|1970-01-01T00:00:01.000|         7|1970-01-01T00:00:00.005|1970-01-01T00:00:02.000|          types differ|
            |     0|  root.a|root.a.d.t|REJOINING|1970-01-01T00:00:01.000|         7|                   null|                   null|          types differ|
            """);
    run("RETRY PIPE p QUARANTINE");
    assertThat(region.entries)
        .hasAtLeastOneElementOfType(LogEntry.Rejoin.class)
        .noneMatch(LogEntry.DiscardDeleted.class::isInstance);
    run("RETRY PIPE p QUARANTINE FORCE");
    assertThat(region.entries).hasAtLeastOneElementOfType(LogEntry.DiscardDeleted.class);
    region.answerNext(new ApplyResult.Unavailable(StatusCode.WRITE_REJECTED, "no leader"));
    refused(
        "RETRY PIPE p QUARANTINE",
        "1107: Some series are still quarantined. Run the statement again. Cause: region "
            + id
            + ": no leader");
    refused("SHOW PIPE nosuch QUARANTINE", "1107: PIPE [nosuch] does not exist");
    region.held = List.of();
    cluster.configNode.details = List.of();
    run("RETRY PIPE p QUARANTINE");
  }

  @Test
  void aSinksHostIsANameOrAnyAddress() throws StatusException {
    run("CREATE PIPESINK n AS IoTDB (host='cloud-1.example.org', port='7667')");
    run("CREATE PIPESINK six AS IoTDB (host='[2001:db8::1]')");
    run("CREATE PIPESINK four AS IoTDB (host='10.0.0.7')");
    assertThat(cluster.configNode.sinks)
        .extracting(sink -> sink.getName() + " " + sink.getHost() + " " + sink.getPort())
        .containsExactly(
            "n cloud-1.example.org 7667", "six 2001:db8::1 6667", "four 10.0.0.7 6667");
    assertThat(ask("SHOW PIPESINKS"))
        .contains("host='cloud-1.example.org',port=7667")
        .contains("host='2001:db8::1',port=6667")
        .contains("ip='10.0.0.7',port=6667");
  }

  @Test
  void aSinkIsAlteredInWhatIsSaidOnly() throws StatusException {
    run(
        "CREATE PIPESINK s AS IoTDB (host='::1', compression='ZSTD',"
            + " rate_limit_bytes_per_second=1000000)");
    assertThat(ask("SHOW PIPESINK s"))
        .contains("host='::1',port=6667,compression='zstd',rate_limit_bytes_per_second=1000000");
    run("ALTER PIPESINK s (rate_limit_bytes_per_second=0)");
    assertThat(cluster.configNode.sinkOptions)
        .isEqualTo(new PipeSinkChange().setRateLimitBytesPerSecond(0));
    run("ALTER PIPESINK s SET (user='', compression=none)");
    assertThat(cluster.configNode.sinkOptions)
        .isEqualTo(new PipeSinkChange().setUser("").setCompression("none"));
  }

  @Test
  void aSinksPasswordGoesNoFurtherThanThisNode() throws StatusException {
    run("CREATE PIPESINK s AS IoTDB (ip='10.0.0.7', user='edge', password='secret')");
    PipeSinkChange sent = cluster.configNode.sinkOptions;
    assertThat(sent.getUser()).isEqualTo("edge");
    assertThat(sent.isSetPassword()).isFalse();
    assertThat(sent.getPasswordKey()).isEqualTo(PasswordKey.of("edge", "secret").bytes().toArray());
    assertThat(ask("SHOW PIPESINK s"))
        .contains("ip='10.0.0.7',port=6667,user='edge'")
        .doesNotContain("password")
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "port=7000|true",
        "port=7001|false",
        "port=7000, keep_password=false|false",
        "port=7001, keep_password=true|true"
      })
  void aSinkStoresItsPasswordOnlyForIotdbOrOnRequest(String attributes, boolean stored)
      throws StatusException {
    cluster.sinkProbe.iotdb.add(7000);
    run("CREATE PIPESINK s AS IoTDB (user='edge', password='secret', " + attributes + ")");
    assertThat(cluster.configNode.sinkOptions.isSetPassword()).isEqualTo(stored);
  }

  @Test
  void aStoredPasswordIsNotSentElsewhereUnlessItIsRepeated() throws StatusException {
    run(
        "CREATE PIPESINK s AS IoTDB (user='edge', password='secret', keep_password=true, ssl=true)");
    String rejection =
        "1106: PIPESINK [s] stores its password, and would send it to whichever server answers."
            + " To change its address, proxy or TLS settings, specify user and password again.";
    refused("ALTER PIPESINK s (port=7001)", rejection);
    refused("ALTER PIPESINK s (ssl=false)", rejection);
    refused("ALTER PIPESINK s (proxy='gate:3128')", rejection);
    run("ALTER PIPESINK s (port=7001, user='edge', password='secret')");
  }

  @Test
  void aScopeIsRejectedBeforeAnOlderConfigNodeCanDropIt() throws StatusException {
    cluster.features = new ClusterFeatures(FeatureLevels.OF_0_2_0, List.of());
    String rejection = "300: " + cluster.features.rejection(Feature.PIPE_SCOPES);
    run("CREATE PIPESINK cloud AS IoTDB");
    refused("CREATE PIPE p TO cloud WITH prefix='root.site17'", rejection);
    refused("CREATE PIPE p TO cloud WITH SyncProperties=true", rejection);
    refused("CREATE PIPE p TO cloud FROM (select * from root.vehicle)", rejection);
    refused("CREATE PIPE p TO cloud FROM (select ** from root where time < 5)", rejection);
    run("CREATE PIPE p TO cloud WITH SyncProperties=false");
    refused("ALTER PIPE p FROM (select ** from root where time >= 5)", rejection);
  }
}
