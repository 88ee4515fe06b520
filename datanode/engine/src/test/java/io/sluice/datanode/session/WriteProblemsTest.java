package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.write.WriteOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteProblemsTest {
  private long nowMs;
  private final WriteProblems problems = new WriteProblems(() -> nowMs);

  private void reject(int status) {
    reject(status, "root.secret");
  }

  private void reject(int status, String device) {
    problems.rejected(
        "ann", "10.0.0.1", device, new WriteOutcome(status, "root.secret = 5", false));
  }

  @Test
  void aRejectionStandsForAWhileAndRevealsNoData() {
    reject(StatusCode.METADATA_ERROR);
    assertThat(problems.rejections())
        .singleElement()
        .asString()
        .contains("ann", "10.0.0.1", "507")
        .doesNotContain("secret");
    nowMs += RejectionRuns.STANDS_MS;
    assertThat(problems.rejections()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        StatusCode.DISPATCH_ERROR,
        StatusCode.SQL_PARSE_ERROR,
        StatusCode.OUT_OF_TTL,
        StatusCode.NO_PERMISSION
      })
  void harmlessErrorsCountOnlyIfTheyContinue(int status) {
    for (; nowMs < RejectionRuns.PERSISTENT_MS; nowMs += 1_000) {
      reject(status);
    }
    assertThat(problems.rejections()).isEmpty();
    reject(status);
    assertThat(problems.rejections()).hasSize(1);
  }

  @Test
  void aFurtherStatusAndFurtherDevicesAreCausesOfTheirOwn() {
    reject(StatusCode.METADATA_ERROR, "door");
    reject(StatusCode.METADATA_ERROR, "window");
    List<String> first = problems.rejections();
    assertThat(first).hasSize(1);
    nowMs += 60_000;
    for (String device : List.of("door", "oven1", "oven2")) {
      reject(StatusCode.METADATA_ERROR, device);
    }
    reject(StatusCode.ILLEGAL_PARAMETER, "door");
    assertThat(problems.rejections()).hasSize(3).containsAll(first);
  }

  @Test
  void aFloodOfUniqueDevicesHasFewCauses() {
    for (; nowMs < 3_600_000; nowMs += 1_000) {
      reject(StatusCode.ILLEGAL_PATH, "topic" + nowMs);
    }
    assertThat(problems.rejections()).hasSizeBetween(1, 3);
  }

  @Test
  void anHourlySenderWithoutAPrivilegeIsNoticed() {
    for (int hour = 0; hour < 5; hour++) {
      assertThat(problems.rejections()).isEmpty();
      nowMs += 3_600_000;
      reject(StatusCode.NO_PERMISSION);
    }
    assertThat(problems.rejections()).hasSize(1);
  }
}
