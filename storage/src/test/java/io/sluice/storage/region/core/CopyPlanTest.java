package io.sluice.storage.region.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyPlanTest {
  private static SealedFile file(long start, long end, int crc32c) {
    return new SealedFile(start, end, Path.of("f" + end), 1, crc32c, TimeRange.ALL, Route.HERE);
  }

  private static RegionImage peer(SealedFile... files) {
    return RegionImage.EMPTY.withFiles(List.of(files)).replay(new Change.Advanced(1, 50, 50));
  }

  @Test
  void onlyIntactFilesWithTheSameContentAreReused() {
    RegionImage there = peer(file(0, 10, 1), file(10, 20, 2), file(20, 30, 3), file(30, 40, 4));
    List<SealedFile> here = List.of(file(0, 10, 1), file(10, 20, 9), file(20, 30, 3));

    CopyPlan plan = CopyPlan.of(here, there, file -> file.end() != 30);

    assertThat(plan.reused()).containsOnlyKeys(file(0, 10, 1));
    assertThat(plan.missing()).extracting(SealedFile::end).containsExactly(20L, 30L, 40L);
  }

  @Test
  void aFileIsObsoleteIfThePeerHasRemovedItButNotIfThePeerHasMergedIt() {
    List<SealedFile> here =
        List.of(file(0, 10, 1), file(10, 20, 2), file(20, 30, 3), file(50, 60, 4));

    CopyPlan plan = CopyPlan.of(here, peer(file(10, 40, 5)), file -> true);

    assertThat(plan.obsolete()).containsExactly(file(0, 10, 1));
  }
}
