package io.sluice.datanode.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.provision.ProvisioningScript.Step;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.SqlParser;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.Statement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProvisioningTest {
  private static final String PASSWORD = "x'; DROP USER `a`; -- ${NAME} $1\\";
  private static final Map<String, String> ENVIRONMENT =
      Map.of("NAME", "site17", "PW", PASSWORD, "EMPTY", "");
  private static final String SCRIPT =
      """
      CREATE USER ${NAME} '${PW}';
      CREATE PIPESINK s AS IoTDB;
      CREATE PIPE p TO s;
      """;

  @TempDir private Path folder;

  /** The objects that statements have created. Creating one twice fails, as it does in a node. */
  private final List<Statement> created = new ArrayList<>();

  private static final class PowerCut extends RuntimeException {}

  private Optional<Provisioning> pending(String script) throws ProvisioningException, IOException {
    Path file = Files.writeString(folder.resolve("box.sql"), script);
    return Provisioning.pending(
        file, folder.resolve("progress"), ENVIRONMENT, TimePrecision.MILLISECOND);
  }

  private StatementResult create(Statement statement) throws StatusException {
    Statement plain = statement;
    if (statement instanceof PipeStatement.CreateIfAbsent conditional) {
      plain = conditional.create();
    } else if (statement instanceof PipeSinkStatement.CreateIfAbsent conditional) {
      plain = conditional.create();
    }
    if (!created.contains(plain)) {
      created.add(plain);
    } else if (plain.equals(statement)) {
      boolean user = created.indexOf(plain) == 0;
      throw new StatusException(
          user ? StatusCode.USER_ALREADY_EXISTS : StatusCode.PIPE_ERROR, "it exists");
    }
    return new StatementResult.Done();
  }

  private void run(String script) throws ProvisioningException, IOException {
    pending(script).orElseThrow().run((statement, zone) -> create(statement));
  }

  @Test
  void valuesStayText() throws Exception {
    String text =
        """
        -- ${UNSET}; it's a comment
        a '${PW}' /* ; */ `${PW}`;;

        b root.${NAME}.x "it""s;" '$${NAME}' ${1}
        """;
    assertThat(new ProvisioningScript("f", text, ENVIRONMENT).steps())
        .extracting(step -> step.line() + " " + step.sql())
        .containsExactly(
            "2 a '" + PASSWORD.replace("'", "''") + "'   `" + PASSWORD.replace("`", "``") + "`",
            "4 b root.site17.x \"it\"\"s;\" '${NAME}' ${1}");
    assertThat(new ProvisioningScript("f", SCRIPT, ENVIRONMENT).steps())
        .extracting(Step::line)
        .containsExactly(1, 2, 3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "CREATE USER a '${UNSET}'|the environment variable UNSET is not set",
        "CREATE USER a '${EMPTY}'|the environment variable EMPTY is not set or is empty",
        "CREATE USER ${PW} 'secret'|the value of PW is not a single word",
        "CREATE USER a '${PW'|must be written as ${NAME}",
        "CREATE USER a 'secret|' is not closed",
        "CREATE PIPE '${PW}'|${PW}",
        "VERIFY PIPE p|cannot run a background task"
      })
  void aFaultyScriptIsRejectedBeforeItRuns(String statement, String cause) {
    assertThatThrownBy(() -> pending("FLUSH;\n\n" + statement))
        .hasMessageContainingAll("box.sql, line 3: ", cause)
        .hasMessageNotContaining("DROP USER");
    assertThat(folder.resolve("progress")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"0,false", "0,true", "1,false", "1,true", "2,false", "2,true"})
  void theNextStartCompletesAnInterruptedScript(int cutAt, boolean tookEffect) throws Exception {
    Provisioning.Executor interrupted =
        (statement, zone) -> {
          boolean cut = created.size() == cutAt;
          if (!cut || tookEffect) {
            create(statement);
          }
          if (cut) {
            throw new PowerCut();
          }
          return new StatementResult.Done();
        };
    Provisioning first = pending(SCRIPT).orElseThrow();
    assertThatThrownBy(() -> first.run(interrupted)).isInstanceOf(PowerCut.class);

    run(SCRIPT);
    assertThat(created).hasSize(3);
    assertThat(pending("${UNSET} is no longer read")).isEmpty();
  }

  @Test
  void aScriptThatVersion060HasBegunKeepsItsTimes() throws Exception {
    String pipe = "CREATE PIPE p TO s FROM (SELECT ** FROM root WHERE time >= 2026-01-01 - %s);";
    assertThatThrownBy(() -> pending(pipe.formatted("6M"))).hasMessageContaining("6mo");

    new ProvisioningProgress(ProvisioningProgress.State.RUNNING, 0, 0)
        .write(folder.resolve("progress"));
    run(pipe.formatted("6M"));
    assertThat(created)
        .containsExactly(
            SqlParser.parse(
                pipe.formatted("6m"),
                new TimeBase(ZoneId.systemDefault(), TimePrecision.MILLISECOND),
                Instant.EPOCH));
  }

  @Test
  void anInterruptedStatementWithAnIllegalValueIsNotSkipped() throws Exception {
    String script = "ALTER USER root SET PASSWORD '';";
    for (int code : List.of(StatusCode.INTERNAL_ERROR, StatusCode.ILLEGAL_PARAMETER)) {
      Provisioning.Executor failing =
          (statement, zone) -> {
            throw new StatusException(code, "failed");
          };
      Provisioning start = pending(script).orElseThrow();
      assertThatThrownBy(() -> start.run(failing)).hasMessageContaining(code + ": failed");
    }
  }

  @Test
  void aRejectedStatementFailsAtEveryStartUntilItIsCorrected() throws Exception {
    String user = "CREATE USER ${NAME} '${PW}';\n";
    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(() -> run(user + user)).hasMessageContaining("line 2: 805: it exists");
    }
    assertThatThrownBy(() -> pending("FLUSH;" + SCRIPT))
        .hasMessageContaining("the first 1 statements of the provisioning script have changed");

    run(SCRIPT);
    assertThat(created).hasSize(3);
  }

  @Test
  void aSemicolonBeforeEndSeparatesNoStatements() throws Exception {
    assertThat(new ProvisioningScript("f", "CREATE CQ a BEGIN x;\nEND; y", ENVIRONMENT).steps())
        .extracting(Step::sql)
        .containsExactly("CREATE CQ a BEGIN x;\nEND", "y");
  }
}
