package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InsertCollisionsTest extends ExecutedStatements {
  private static final String INSERT = "INSERT INTO root.a.d(time, v) VALUES ";

  private void collides(String sql) {
    assertThatThrownBy(() -> execute(sql))
        .isInstanceOfSatisfying(
            StatusException.class, e -> assertThat(e.code()).isEqualTo(StatusCode.POINT_COLLISION));
  }

  private String summary() throws Exception {
    return ask("SELECT count(v), sum(v) FROM root.a.d").lines().toList().getLast().replace(" ", "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1970-01-01T00:00:01.00025Z",
        "'1970-01-01 00:00:01.000000001Z'",
        "1970-01-01T00:00:01Z + 250us"
      })
  void aFinerTimeReplacesOnlyAPointWithTheSameTime(String time) throws Exception {
    collides(INSERT + "(%s, 1), (1970-01-01T00:00:01.0005Z, 20), (2000, 300)".formatted(time));
    assertThat(summary()).isEqualTo("|2|301.0|");

    run(INSERT + "(%s, 2)".formatted(time));
    collides(INSERT + "(1970-01-01T00:00:01.00075Z, 20)");
    assertThat(summary()).isEqualTo("|2|302.0|");
  }

  @Test
  void theStoredTimestampReplacesAPointAndIsProtectedToo() throws Exception {
    run(INSERT + "(1970-01-01T00:00:01.0005Z, 1)", INSERT + "(1000, 2)", INSERT + "(2000, 30)");

    collides(INSERT + "(1970-01-01T00:00:02.0005Z, 400)");
    run(INSERT + "(1970-01-01T00:00:02.0005Z, 30)");

    assertThat(summary()).isEqualTo("|2|32.0|");
  }

  @Test
  void aPointThatWasWrittenWithoutAClaimIsProtectedButCanBeCorrected() throws Exception {
    run(INSERT + "(1970-01-01T00:00:01.0005Z, 1)", INSERT + "(2000, 20), (3000, 5)");

    collides(INSERT + "(1970-01-01T00:00:02.0005Z, 7)");
    run(INSERT + "(3000, 300), (1970-01-01T00:00:04.0005Z, 4000)");

    assertThat(summary()).isEqualTo("|4|4321.0|");
  }

  @Test
  void rowsWithoutATimeSkipThePointsOfOtherWriters() throws Exception {
    long now = FakeCluster.NOW_MS;
    run(INSERT + "(%d, 1)".formatted(now), "INSERT INTO root.a.d(v) VALUES (20)");
    run(INSERT + "(%d, 300)".formatted(now + 2), "INSERT INTO root.a.d(v) VALUES (4000)");

    assertThat(ask("SELECT max_time(v) FROM root.a.d")).contains(Long.toString(now + 3));
    assertThat(summary()).isEqualTo("|4|4321.0|");
  }

  @Test
  void rowsOfOneMomentAreAllStored() throws Exception {
    run("INSERT INTO root.a.d(v) VALUES (1)", INSERT + "(now(), 20), (now(), 300)");

    assertThat(summary()).isEqualTo("|3|321.0|");
  }
}
