package io.sluice.datanode.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.Settings;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.join.RequestFile.Result;
import io.sluice.datanode.join.RequestFile.State;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnrolCommandsTest {
  private static final Result DONE = new Result(State.DONE, "Edges can join.", true);

  @TempDir Path home;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private Map<String, String> request = Map.of();
  private Map<String, String> environment = Map.of();
  private long nowMs;

  @Test
  void waitsForASlowFirstAttempt() throws Exception {
    createAuthority(100_000, DONE);

    assertThat(output.toString(UTF_8)).contains(DONE.message());
  }

  @Test
  void waitsOnlyBrieflyAfterAFailedAttempt() {
    var failed = new Result(State.WAITING, "No ConfigNode leads.", false);

    assertThatThrownBy(() -> createAuthority(0, failed)).hasMessageContaining(failed.message());
    assertThat(nowMs).isLessThan(60_000);
  }

  @Test
  void drawsNoPassword() throws Exception {
    createAuthority(0, DONE);

    assertThat(request).containsEntry(AuthorityJob.ROOT_PASSWORD, "");
    assertThat(output.toString(UTF_8).strip())
        .doesNotContain("password")
        .endsWith("sluice cli -e \"CREATE JOIN TOKEN\"");
  }

  @Test
  void saysThatRootKeepsAnotherPassword() throws Exception {
    environment = Map.of("SLUICE_ROOT_PASSWORD", "root");

    createAuthority(0, new Result(State.DONE, "Edges can join.", false));

    assertThat(request).containsEntry(AuthorityJob.ROOT_PASSWORD, "root");
    assertThat(output.toString(UTF_8)).contains("SLUICE_ROOT_PASSWORD is ignored");
  }

  @Test
  void givesUpOnASilentNode() {
    assertThatThrownBy(() -> createAuthority(Long.MAX_VALUE, DONE))
        .hasMessageContaining("has not answered");
  }

  /** Runs the command with a clock that advances on each reading and answers for the node. */
  private void createAuthority(long answerAtMs, Result answer) throws Exception {
    Settings settings = Settings.read(home, home, Map.of());
    RequestFile file = RequestFile.of(settings, AuthorityJob.KIND);
    MonotonicClock clock =
        () -> {
          nowMs += 10_000;
          try {
            request = file.pending().orElse(request);
            if (nowMs >= answerAtMs) {
              file.answer(request, answer);
            }
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return nowMs;
        };
    var out = new PrintStream(output, true, UTF_8);
    new EnrolCommands(settings, environment, clock, out, out)
        .run(AuthorityJob.KIND, true, List.of("--host", "127.0.0.1"));
  }
}
