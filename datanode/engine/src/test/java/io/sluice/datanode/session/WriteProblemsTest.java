package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.write.WriteOutcome;
import org.junit.jupiter.api.Test;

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

  @Test
  void temporaryFailuresCountOnlyIfTheyContinue() {
    for (; nowMs < WriteProblems.PERSISTENT_MS; nowMs += 1_000) {
      reject(StatusCode.DISPATCH_ERROR);
    }
    assertThat(problems.rejections()).isEmpty();
    reject(StatusCode.DISPATCH_ERROR);
    assertThat(problems.rejections()).isPresent();
  }
}
