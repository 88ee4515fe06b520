package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnselectedGapsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "root.a.** |",
        "root.a.plc.d.other |",
        "root.a.plc.d.x@quality |",
        "root.a.plc.d.x* root.**.@online |",
        "root.a.plc.d.x root.**.@online | root.a.plc.d.x@quality",
        "root.a.plc.d.* | root.a.plc.@online"
      })
  void namesTheSeriesThatASelectionOmits(String patterns, String omitted) {
    var search =
        new UnselectedGaps(
            new PatternSet(Stream.of(patterns.split(" ")).map(PathPattern::parse).toList()),
            List.of("root.a.plc", "root.a.plc2"));

    assertThat(
            search
                .in("root.a.plc.d", Set.of("x", "x@quality"))
                .map(UnselectedGaps.Omission::omitted))
        .isEqualTo(Optional.ofNullable(omitted));
  }
}
