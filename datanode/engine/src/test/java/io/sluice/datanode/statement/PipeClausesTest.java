package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.StatementResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pipe statements of IoTDB 2.x. */
class PipeClausesTest extends ExecutedStatements {
  private static final String SINK = " WITH SINK ('node-urls'='127.0.0.1:6668')";

  @Test
  void createsTheSinkAndStartsThePipeAndDropsBoth() throws StatusException {
    run(
        "create pipe p with extractor ('extractor'='iotdb-extractor', 'extractor.inclusion'='data',)"
            + " with processor ('processor'='do-nothing-processor') with connector ('connector'='iotdb-thrift-connector',"
            + " 'connector.ip'='127.0.0.1', 'connector.port'='6668', 'username'='edge', 'sink.password'='hush',"
            + " 'compressor'='zstd', 'rate-limit-bytes-per-second'='2048.0')");

    assertThat(ask("SHOW PIPES")).contains("|pipe:p|RUNNING|SyncDelOp=true,");
    assertThat(ask("SHOW PIPESINKS"))
        .contains(
            "ip='127.0.0.1',port=6668,user='edge',compression='zstd',rate_limit_bytes_per_second=2048")
        .doesNotContain("hush");
    refused("CREATE PIPE p" + SINK, "1107: PIPE [p] is RUNNING, please retry after drop it.");
    run("CREATE PIPE IF NOT EXISTS p" + SINK, "DROP PIPE IF EXISTS p", "DROP PIPE IF EXISTS p");
    assertThat(cluster.configNode.sinks).isEmpty();
  }

  @Test
  void theShortFormNamesOnlyTheSinkAndReportsAttributesWithoutEffect() throws StatusException {
    assertThat(
            execute(
                "CREATE PIPE p ('ip'='localhost', 'sink.parallel.tasks'='4', 'batch.max-delay-seconds'='2')"))
        .isEqualTo(
            new StatementResult.Done(
                "These attributes have no effect in Sluice: 'sink.parallel.tasks'."));
    assertThat(cluster.configNode.sinkOptions.getLingerMs()).isEqualTo(2_000);
    assertThat(ask("SHOW PIPESINKS")).contains("host='localhost',port=6667");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      'source.path'='root.a.**, root.`b`.`x,y`.s*' | SELECT a.**, b.`x,y`.s* FROM root)
      'pattern'='root.a.d1'                        | SELECT a.d1*, a.d1*.** FROM root)
      'pattern'='root.a'                           | SELECT a*.** FROM root)
      'pattern'='root.a.'                          | SELECT a.** FROM root)
      'pattern'='root'                             | SELECT ** FROM root)
      'pattern'='root.*.d.s', 'pattern.format'='iotdb' | SELECT *.d.s FROM root)
      'start-time'='1970-01-01T01:00:01+01:00', 'end-time'='1999' | time >= 1970-01-01T00:00:01Z AND time < 1970-01-01T00:00:02Z)
      'inclusion'='data', 'inclusion.exclusion'='data.delete' | SyncDelOp=false
      """)
  void translatesTheSource(String attributes, String definition) throws StatusException {
    run("CREATE PIPE p WITH SOURCE (" + attributes + ")" + SINK);
    assertThat(ask("SHOW CREATE PIPE p")).contains(definition);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      SOURCE    | 'source.inclusion'='all'               | source.inclusion
      SOURCE    | 'inclusion'='data.delete'              | inclusion
      SOURCE    | 'history.enable'='false'               | history.enable
      SOURCE    | 'extractor.history.start-time'='5'     | extractor.history.start-time
      SOURCE    | 'capture.table'='true'                 | capture.table
      SOURCE    | 'start-time'='soon'                    | start-time
      SOURCE    | 'start-time'='2', 'end-time'='1'       | end-time
      SOURCE    | 'path'='root.a'                        | path
      SOURCE    | 'pattern'='root.**'                    | pattern
      SOURCE    | 'path.exclusion'='root.a.**'           | path.exclusion
      SOURCE    | 'password'='hush'                      | password
      PROCESSOR | 'processor'='sdt-sampling-processor'   | processor
      SINK      | 'sink'='opc-ua-sink'                   | sink
      SINK      | 'node-urls'='a:1,b:2'                  | node-urls
      SINK      | 'ip'='a', 'sink.ip'='b'                | sink.ip
      SINK      | 'ip'='a', 'compressor'='gzip'          | compressor
      SINK      | 'ip'='a', 'ssl.trust-store-pwd'='hush' | ssl.trust-store-pwd
      """)
  void rejectsAnAttributeByNameAndCreatesNothing(String part, String attributes, String name) {
    String sql =
        "CREATE PIPE p WITH " + part + " (" + attributes + ")" + (part.equals("SINK") ? "" : SINK);
    assertThatThrownBy(() -> execute(sql))
        .hasMessageStartingWith("Cannot use the " + part + " attribute '" + name + "' because ")
        .hasMessageNotContaining("hush");
    assertThat(cluster.configNode.sinks).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'password'='hush' 'x')",
        "'password' 'hush')",
        "'password'=hush)",
        "'password'='hush",
        "'password'='hush',,)",
        "'ssl.trust-store-pwd' 'hush')",
        "'password'='hush') WITH"
      })
  void aSyntaxErrorDoesNotQuoteAPassword(String end) {
    for (String start :
        List.of("CREATE PIPE p (", "CREATE PIPE p WITH SINK (", "ALTER PIPE p MODIFY SINK (")) {
      assertThatThrownBy(() -> execute(start + end))
          .hasMessageContaining("line 1:")
          .hasMessageNotContaining("hush");
    }
  }

  @Test
  void theDefinitionOfAPipeKeepsTheMeaningOfItsNames() throws StatusException {
    run("CREATE PIPE p WITH SOURCE ('path'='root.a.`line-1`.**')" + SINK);

    assertThat(ask("SHOW CREATE PIPE p")).contains("SELECT a.`line-1`.** FROM root)");
  }

  @Test
  void modifyKeepsOmittedAttributesAndReplaceResetsThem() throws StatusException {
    run(
        "CREATE PIPE p WITH SOURCE ('path'='root.a.**', 'start-time'='-5')" + SINK,
        "ALTER PIPE p MODIFY SOURCE ('source.path'='root.b.**') MODIFY SINK ('compressor'='lz4')");
    assertThat(ask("SHOW CREATE PIPE p")).contains("SELECT b.** FROM root WHERE time >= -5)");
    assertThat(cluster.configNode.sinkOptions)
        .isEqualTo(new PipeSinkChange().setCompression("lz4"));

    run(
        "ALTER PIPE IF EXISTS p REPLACE SOURCE () REPLACE SINK ('node-urls'='127.0.0.1:6668')",
        "ALTER PIPE IF EXISTS other MODIFY SOURCE ()");
    assertThat(ask("SHOW CREATE PIPE p")).contains("SELECT ** FROM root)");
    assertThat(cluster.configNode.sinkOptions.getCompression()).isEqualTo("none");
    assertThatThrownBy(() -> execute("ALTER PIPE p MODIFY SOURCE ('inclusion'='data')"))
        .hasMessageContaining("'inclusion'");
  }
}
