package io.sluice.common.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GapPatternsTest {
  private static PipeSelection selection(String pattern) {
    return new PipeSelection(List.of(PathPattern.parse(pattern)), TimeRange.ALL).withGaps();
  }

  private static Predicate<String> selected(String pattern) {
    PatternSet series = selection(pattern).series();
    return series::matches;
  }

  @Test
  void aSeriesBringsItsQualitiesAndTheSourcesAboveIt() {
    assertThat(selected("root.a.plc.pump.kw"))
        .accepts("root.a.plc.pump.kw@quality", "root.a.plc.pump.@online", "root.a.@sequence")
        .rejects("root.a.plc.pump.temp@quality", "root.a.plc.fan.@online", "root.b.@online");
    assertThat(selected("root.a.**.*kw"))
        .accepts("root.a.b.c.max_kw@quality", "root.a.b.c.@online", "root.a.@online")
        .rejects("root.a.b.c.kwh@quality", "root.b.c.@online");
    assertThat(selected("root.a.b.**"))
        .accepts("root.a.@online", "root.a.@quality")
        .rejects("root.a.kw@quality");
    assertThat(selected("root.a.`k * w`")).accepts("root.a.`k * w@quality`");
    assertThat(selected("root.a.`12`")).accepts("root.a.12@quality");
  }

  @Test
  void aSelectionThatLacksNothingStaysTheSame() {
    assertThat(PipeSelection.ALL.withGaps()).isEqualTo(PipeSelection.ALL);
    assertThat(selection("root.a.**").addsGaps()).isFalse();
    assertThat(selection("root.a.b.@online").addsGaps()).isFalse();
  }

  @Test
  void aFrameNamesTheAddedSeriesOnlyIfTheyFit() {
    assertThat(selection("root.a.kw").patternsForFrame()).hasSize(5);
    List<PathPattern> many =
        IntStream.range(0, 600).mapToObj(i -> PathPattern.parse("root.a.s" + i)).toList();
    assertThat(new PipeSelection(many, TimeRange.ALL).withGaps().patternsForFrame())
        .isEqualTo(many);
  }
}
