package io.sluice.common.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.frame.FrameLimits;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownSeriesTest {
  @Test
  void itIncludesAllKnownSeriesAndHardlyAnyOthers() {
    KnownSeries known = filter(1_000, 1);
    assertThat(paths(0, 1_000)).allMatch(known::mayInclude);
    assertThat(paths(1_000, 201_000).filter(known::mayInclude)).hasSizeLessThan(10);
    assertThat(paths(0, 1_000)).noneMatch(KnownSeries.NONE::mayInclude);
  }

  @Test
  void aCrowdedFilterFitsIntoAFrameAndTheNextOneErrsOnOtherSeries() throws IOException {
    int count = 2_000_000;
    KnownSeries first = filter(count, 1);
    var bytes = new ByteArrayOutputStream();
    first.write(new DataOutputStream(bytes));
    assertThat(bytes.size()).isLessThan(FrameLimits.BODY_BYTES_MAX - (64 << 10));
    assertThat(paths(0, 1_000)).allMatch(first::mayInclude);

    List<String> mistaken = paths(count, count + 10_000).filter(first::mayInclude).toList();
    assertThat(mistaken).hasSizeBetween(1_000, 3_000);
    assertThat(mistaken.stream().filter(filter(count, 2)::mayInclude))
        .hasSizeLessThan(mistaken.size() / 3);
  }

  private static KnownSeries filter(int count, long seed) {
    return KnownSeries.of(paths(0, count).mapToLong(KnownSeries::hash).toArray(), seed);
  }

  private static Stream<String> paths(int from, int to) {
    return IntStream.range(from, to).mapToObj(job -> "root.site1.jobs.j" + job + ".weight");
  }
}
