package io.sluice.it.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.server.ServerAddress;
import io.sluice.cli.shell.ScriptRun;
import io.sluice.cli.shell.StatementRunner;
import io.sluice.cli.time.ElapsedClock;
import io.sluice.it.Build;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Executes the {@code sql} blocks of some pages in order, on a new node for each page. If a {@code
 * text} block follows directly, it must be what the command-line client prints. Otherwise the
 * statements must succeed. Run with {@code -Dsluice.docs.write=true} to record the output.
 */
@Tag("queries")
class SqlExamplesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final Pattern EXAMPLE =
      Pattern.compile("```sql\n(?<sql>.*?)```\n(?:```text\n(?<output>.*?)```\n)?", Pattern.DOTALL);

  /** Lines of the client's output that the pages omit. */
  private static final Pattern OMITTED =
      Pattern.compile("It costs |Total line number = |Msg: The statement is executed successfully");

  private record Execution(boolean succeeded, String output) {}

  @ParameterizedTest
  @ValueSource(
      strings = {"reference/sql", "reference/functions", "ingest/held-values", "ingest/recipes"})
  void examplesPrintWhatThePageShows(String name) throws Exception {
    Path path = Build.root().resolve("docs/" + name + ".md");
    String page = Files.readString(path);
    assertThat(page).containsPattern(EXAMPLE);

    String executed;
    try (LocalCluster cluster = CLUSTERS.named(name.replace('/', '-'))) {
      cluster.addStandalone().start();
      executed = withActualOutput(page, cluster.clientPort(0));
    }

    if (Boolean.getBoolean("sluice.docs.write")) {
      Files.writeString(path, executed);
    }
    assertThat(Files.readString(path)).isEqualTo(executed);
  }

  private static String withActualOutput(String page, int port) throws IOException {
    StringBuilder result = new StringBuilder();
    int copied = 0;
    Matcher example = EXAMPLE.matcher(page);
    while (example.find()) {
      Execution execution = execute(example.group("sql"), port);
      if (example.group("output") == null) {
        assertThat(execution.succeeded()).as(example.group("sql") + execution.output()).isTrue();
      } else {
        result.append(page, copied, example.start("output")).append(execution.output());
        copied = example.end("output");
      }
    }
    return result.append(page, copied, page.length()).toString();
  }

  private static Execution execute(String sql, int port) throws IOException {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    ServerAddress server =
        new ServerAddress("127.0.0.1", port, "root", "root", ZoneId.of("UTC"), 60_000);
    try (StatementRunner runner = new StatementRunner(server, out, out, ElapsedClock.SYSTEM)) {
      boolean succeeded = new ScriptRun(runner, out, false, null).run(new StringReader(sql));
      return new Execution(
          succeeded,
          printed
              .toString()
              .lines()
              .filter(line -> !OMITTED.matcher(line).lookingAt())
              .collect(joining("\n", "", "\n")));
    }
  }
}
