package io.sluice.datanode.continuous.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.query.into.Footprint;
import io.sluice.sql.SqlParser;
import io.sluice.sql.statement.SelectInto;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A pipe's receiver learns the names of the sources of a summary only if it gets all its results.
 */
class WatchedSourcesTest {
  private static Footprint footprint(String sql) throws Exception {
    return Footprint.of((SelectInto) SqlParser.parse(sql, TimeBase.UTC_MS, Instant.EPOCH));
  }

  @ParameterizedTest
  @CsvSource({
    "root.summary.**, root.plant.line1.`m 1`.temp, true",
    "root.daily.**, root.plant.line1.m1.temp, true",
    "root.summary.**, root.private.door.open, false",
    "root.summary.line1.**, root.plant.lab.d.temp, false",
    "root.other.**, root.plant.line1.m1.temp, false",
  })
  void followsSummariesToTheirSources(String selection, String series, boolean watched)
      throws Exception {
    var graph =
        new QueryGraph(
            Map.of(
                "means", footprint("SELECT avg(**) INTO root.summary.::(::) FROM root.plant"),
                "days", footprint("SELECT avg(**) INTO root.daily.::(::) FROM root.summary")));
    var scope = new PatternSet(graph.withSources(List.of(PathPattern.parse(selection))));
    assertThat(scope.matches(series)).isEqualTo(watched);
  }
}
