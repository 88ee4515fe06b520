package io.sluice.datanode.statement.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.storage.read.QueryMemory;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeteredListingsTest {
  private final FakeCluster cluster = new FakeCluster();
  private final QueryLimit limit = new QueryLimit();
  private final QueryMemory memory = new QueryMemory(new QueryMemory.Options(8 << 20, 0, 0));

  private int list(String pattern) throws StatusException {
    RunningQuery query = new RunningQueries(1, () -> 0).begin(() -> "select", () -> 0, 0);
    MeteredListings regions = new MeteredListings(cluster, limit, true);
    try (QueryMemory.Share share = memory.share()) {
      return share.run(
          () -> {
            Reservation.current().add((8 << 20) - 10_000);
            return limit.within(
                query,
                Long.MAX_VALUE,
                () -> 0,
                () -> SelectedSeries.matching(regions, List.of(PathPattern.parse(pattern))).size());
          });
    }
  }

  @Test
  void aListOfSeriesMustFitIntoTheMemoryForQueries() throws Exception {
    for (int i = 0; i < 100; i++) {
      cluster
          .executor()
          .execute(
              "insert into root.a.d" + i + "(time, s) values (1, 1)",
              new StatementContext("root", ZoneOffset.UTC));
    }

    assertThatThrownBy(() -> list("root.**")).hasMessageContaining("narrower pattern");
    assertThat(list("root.a.d1*.s")).isEqualTo(11);
  }
}
