package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

  @Test
  void smallTimestampsCanBeDeleted() throws Exception {
    insert("(2025, 1), (2026, 2), (9000, 3)");
    execute(root, "DELETE FROM root.a.** WHERE time >= 2026");
    assertThat(values()).containsExactly(1L);
  }

  @Test
  void aQueryHasItsNote() throws Exception {
    insert("(2022, 1)");
    var rows = (Cursor) execute(root, "SELECT s FROM root.a.d WHERE time = 2026-04");
    assertThat(rows.note()).contains("2026-04-01");
    assertThat(read(rows, 10)).containsExactly(1L);
  }
}
