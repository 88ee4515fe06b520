package io.sluice.tools.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PipeScope;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.Wanted;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.tsfile.read.TsFileSequenceReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EdgeRegionTest {
  @TempDir Path folder;

  @Test
  void filesFollowEachOtherWithoutGapsAndHoldWhatTheyCountFor() throws Exception {
    EdgeRows rows = new EdgeRows(20, 3);
    EdgeRegion region = new EdgeRegion(UUID.randomUUID(), "root.a");
    for (int number = 0; number < 3; number++) {
      Path file = folder.resolve(number + ".tsfile");
      rows.write(file, "root.a.d", number);
      region.add(file, rows.rows());
    }
    Wanted wanted = new Wanted(1, PipeScope.from(0), false, UUID.randomUUID());
    long lastTimeMs = Long.MIN_VALUE;
    for (long index = 0; index < region.logEnd(); ) {
      ReadyRange next = region.openNextAfter(index, wanted).orElseThrow();
      assertThat(next.start()).isEqualTo(index);
      index = next.end();
      try (var reader =
          new TsFileSequenceReader(next.file().orElseThrow().path().toAbsolutePath().toString())) {
        var series = reader.getAllTimeseriesMetadata(false).values().iterator().next();
        assertThat(series).hasSize(3);
        long points = series.stream().mapToLong(one -> one.getStatistics().getCount()).sum();
        assertThat(points).isEqualTo(rows.pointsOfFile());
        assertThat(series.get(0).getStatistics().getStartTime()).isGreaterThan(lastTimeMs);
        lastTimeMs = series.get(0).getStatistics().getEndTime();
      }
    }
    assertThat(region.openNextAfter(region.logEnd(), wanted)).isEmpty();
    assertThat(region.backlog(1, 20, 0).files()).isEqualTo(2);
  }
}
