package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The arguments that {@code ./sluice cli} passes to {@link Cli}, and what other users of the
 * machine see of them.
 */
@Tag("cluster")
@Tag("essential")
class LauncherTest {
  private static final int SECONDS_MAX = 60;

  /** A short replacement for sleep that counts how often the launcher polls. */
  private static final String SLEEP =
      """
      #!/usr/bin/env bash
      echo >>"$JAVA_HOME/polls"
      command -p sleep 0.01
      """;

  /**
   * A replacement for java that prints its arguments. As a node, it logs a line and fails after the
   * launcher has read the log twice, which it does at every 50th poll.
   */
  private static final String JAVA =
      """
      #!/usr/bin/env bash
      case " $* " in *" -version "*) echo 'openjdk version "17.0.1"' >&2; exit ;; esac
      logs=$(printf '%s\\n' "$@" | sed -n 's/^-Dsluice.logs=//p')
      await_polls() {
        : >"$JAVA_HOME/polls"
        while [ $(wc -l <"$JAVA_HOME/polls") -lt $1 ] && kill -0 $PPID; do command -p sleep 0.01; done
      }
      if [ -n "$logs" ]; then
        await_polls 3
        echo '2026-12-24T09:39:44Z WARN  [main] i.s.Node - Waits for a [ConfigNode] - '$LC_ALL >"$logs/node.log"
        await_polls 102
        exit 1
      fi
      printf '%s\\n' "$@" >arguments
      env | grep ^SLUICE_ARGUMENT_ >environment
      """;

  @TempDir private Path folder;

  /**
   * @param typed the arguments as typed in a shell
   */
  private List<String> argumentsOf(String typed) throws Exception {
    String said = run(0, "cli " + typed);
    assertThat(said).isEmpty();
    return Files.readAllLines(folder.resolve("arguments")).stream()
        .dropWhile(Predicate.not(Cli.class.getName()::equals))
        .skip(1)
        .toList();
  }

  /** What the launcher prints to this line of a shell. */
  private String run(int status, String typed) throws Exception {
    Path bin = Files.createDirectories(folder.resolve("bin"));
    assertThat(Files.writeString(bin.resolve("java"), JAVA).toFile().setExecutable(true)).isTrue();
    assertThat(Files.writeString(bin.resolve("sleep"), SLEEP).toFile().setExecutable(true))
        .isTrue();
    Path script = folder.resolve("script");
    Files.writeString(script, "exec \"$LAUNCHER\" " + typed);
    ProcessBuilder builder = new ProcessBuilder("bash", script.toString());
    Path launcher = Path.of("../sluice").toAbsolutePath().normalize();
    builder
        .environment()
        .putAll(
            Map.of(
                "LC_ALL", "C",
                "LAUNCHER", launcher.toString(),
                "JAVA_HOME", folder.toString(),
                "PATH", bin + ":" + System.getenv("PATH"),
                "SLUICE_LIBRARIES", folder.toString()));
    Path said = folder.resolve("said");
    Process process =
        builder
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    try {
      assertThat(process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(said)).isEqualTo(status);
    } finally {
      process.destroyForcibly();
    }
    return Files.readString(said).strip();
  }

  private List<String> restored(List<String> arguments) throws Exception {
    Map<String, String> environment =
        Files.readAllLines(folder.resolve("environment")).stream()
            .map(line -> line.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    assertThat(environment.values()).as("whatever the locale").allMatch(v -> v.matches("[ -~]*"));
    return List.of(Cli.asTyped(arguments.toArray(String[]::new), environment));
  }

  @Test
  void nobodyElseReadsPasswordsAndStatements() throws Exception {
    List<String> shown =
        argumentsOf(
            "-u me -pw hush1 --password hush2 -tpw hush3 --trust-store-password 'hush4 ${env:HOME}'"
                + " -e 'insert hush5' -pw=hush6 --password=hush7 -tpw=hush8 -ehush9");
    assertThat(shown).contains("-u", "me", "-pw", "-e").noneMatch(each -> each.contains("hush"));
    assertThat(restored(shown))
        .containsExactly(
            "-u",
            "me",
            "-pw",
            "hush1",
            "--password",
            "hush2",
            "-tpw",
            "hush3",
            "--trust-store-password",
            "hush4 ${env:HOME}",
            "-e",
            "insert hush5",
            "-pw=hush6",
            "--password=hush7",
            "-tpw=hush8",
            "-ehush9");
  }

  @Test
  void aMistypedFolderIsNamedAndNotMade() throws Exception {
    assertThat(run(1, "start --conf typo")).isEqualTo("sluice: there is no directory typo");
    // No failure: scripts stop and ask for what may never have been there.
    for (String command : List.of("status --home typo", "stop --home=typo")) {
      assertThat(run(0, command)).isEqualTo("sluice: there is no directory typo");
    }
    assertThat(folder.resolve("typo")).doesNotExist();
  }

  /** The node prints its locale too, in which it can use folders of any name. */
  @Test
  void whatASlowStartWaitsForIsSaidOnce() throws Exception {
    Files.createFile(Files.createDirectories(folder.resolve("server")).resolve("any.jar"));
    assertThat(run(1, "start datanode --home node"))
        .startsWith(
            "still starting: Waits for a [ConfigNode] - C.UTF-8\nsluice: the datanode did not");
  }

  @Test
  void aFolderThatCannotBeMadeIsNamed() throws Exception {
    Files.createFile(folder.resolve("file"));
    assertThat(run(1, "start standalone --home file"))
        .isEqualTo("sluice: there is no directory file, and it cannot be created");
  }

  @Test
  void everyCharacterArrives() throws Exception {
    String statement = "select 'Zürich 東京\n %s \\n' from root." + "long_".repeat(50);
    assertThat(restored(argumentsOf("-e \"" + statement + "\" -pw ''")))
        .containsExactly("-e", statement, "-pw", "");
  }
}
