package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisleadingDeletionTest extends SessionFixture {
  private List<Long> values() throws StatusException {
    return read((Cursor) execute(root, "SELECT s FROM root.a.d"), 10);
  }

  private void insert(String rows) throws StatusException {
    execute(root, "CREATE TIMESERIES root.a.d.s WITH DATATYPE=INT64");
    execute(root, "INSERT INTO root.a.d(time, s) VALUES " + rows);
  }

  @ParameterizedTest
  @ValueSource(strings = {">= 2026", "> 202612", ">= 20260401", ">= 2036 - 10", ">= 2026-04"})
  void aDateWithoutSeparatorsDeletesNothing(String limit) throws Exception {
    insert("(2025-06-01T00:00:00Z, 1)");
    assertThatThrownBy(() -> execute(root, "DELETE FROM root.a.** WHERE time " + limit))
        .hasMessageFindingMatch("2026-\\d\\d-01");
    assertThat(values()).containsExactly(1L);
  }

  @ParameterizedTest
  @CsvSource({
    ">= 1767225600, time >= 2026-01-01T00:00:00Z",
    "BETWEEN 1767225600 AND now(), time >= 2026-01-01T00:00:00Z",
    ">= 30, time >= 2026-04-01",
    "< 1704067200000000, time < 2024-01-01T00:00:00Z",
    "<= 1704067200000000000, time < 2024-01-01T00:00:00Z"
  })
  void aBoundInAnotherUnitDeletesNothing(String limit, String spelling) throws Exception {
    insert("(2025-06-01T00:00:00Z, 1)");
    assertThatThrownBy(() -> execute(root, "DELETE FROM root.a.** WHERE time " + limit))
        .hasMessageContaining(spelling);
    assertThat(values()).containsExactly(1L);
  }

  @Test
  void theClientCallIsCheckedToo() throws Exception {
    insert("(2025-06-01T00:00:00Z, 1)");
    var seconds = new TimeRange(1_767_225_600, Long.MAX_VALUE);
    assertThatThrownBy(() -> root.schema().deleteCheckedRange(List.of("root.a.**"), seconds))
        .hasMessageContaining("2026-01-01");
    assertThat(values()).containsExactly(1L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ">= 0",
        "> 0",
        ">= 1970-01-01T00:00:00-05:00",
        ">= 1704067200",
        "< 9999999999999",
        "< 999999999999999999",
        "<= 9223372036854775807 -- all"
      })
  void aBoundThatRemovesNoMoreThanWasMeantIsAccepted(String limit) throws Exception {
    insert("(2025-06-01T00:00:00Z, 1)");
    execute(root, "DELETE FROM root.a.** WHERE time " + limit);
    assertThat(values()).isEmpty();
  }

  @Test
  void smallTimestampsCanBeDeleted() throws Exception {
    insert("(2025, 1), (2026, 2), (9000, 3)");
    execute(root, "DELETE FROM root.a.** WHERE time >= 2026");
    assertThat(values()).containsExactly(1L);
  }

  @Test
  void aQueryIsRejectedToo() {
    assertThatThrownBy(() -> execute(root, "SELECT s FROM root.a.d WHERE time = 2026-04"))
        .hasMessageContaining("2026-04-01");
  }
}
