package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.write.WriteOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteProblemsTest {
  private long nowMs;
  private final WriteProblems problems = new WriteProblems(() -> nowMs);

  private void reject(int status) {
    problems.rejected("ann", "10.0.0.1", new WriteOutcome(status, "root.secret = 5", false));
  }

  @Test
  void aRejectionStandsForAWhileAndRevealsNoData() {
    reject(StatusCode.METADATA_ERROR);
    assertThat(problems.rejections().orElseThrow())
        .contains("ann", "10.0.0.1", "507")
        .doesNotContain("secret");
    nowMs += WriteProblems.STANDS_MS;
    assertThat(problems.rejections()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {StatusCode.DISPATCH_ERROR, StatusCode.SQL_PARSE_ERROR, StatusCode.OUT_OF_TTL})
  void harmlessErrorsCountOnlyIfTheyContinue(int status) {
    for (; nowMs < WriteProblems.PERSISTENT_MS; nowMs += 1_000) {
      reject(status);
    }
    assertThat(problems.rejections()).isEmpty();
    reject(status);
    assertThat(problems.rejections()).isPresent();
  }
}
