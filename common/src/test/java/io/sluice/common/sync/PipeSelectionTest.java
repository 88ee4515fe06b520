package io.sluice.common.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PipeSelectionTest {
  private static PipeSelection of(String... patterns) {
    return new PipeSelection(Stream.of(patterns).map(PathPattern::parse).toList(), TimeRange.ALL);
  }

  @Test
  void matchesExactPathsAndWildcards() {
    PatternSet series = of("root.a.d.s", "root.b.**.temp", "root.c.*.r*", "root.*.`x*y`").series();
    assertThat(List.of("root.a.d.s", "root.b.x.y.temp", "root.c.d.rpm", "root.e.`x*y`"))
        .allMatch(series::matches);
    assertThat(List.of("root.a.d.s2", "root.b.temp", "root.c.d.e.rpm", "root.e.xzy"))
        .noneMatch(series::matches);
  }

  @Test
  void overlapsADatabaseOnlyIfAPatternReachesBelowIt() {
    PipeSelection selection = of("root.a.b", "root.c.**");
    assertThat(List.of("root.a", "root.c", "root.c.d")).allMatch(selection::overlapsDatabase);
    assertThat(List.of("root.a.b", "root.cc")).noneMatch(selection::overlapsDatabase);
    assertThat(selection.includesDatabase("root.c.d")).isTrue();
    assertThat(selection.includesDatabase("root.a")).isFalse();
    assertThat(of("root.a.*").includesDatabase("root.a")).isFalse();
  }
}
