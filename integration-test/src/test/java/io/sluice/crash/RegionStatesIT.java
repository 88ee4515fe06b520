package io.sluice.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.crash.disk.DiskEvent;
import io.sluice.crash.disk.RecordedDisk;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.store.RegionStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After a power cut at any time, a region either does not exist or has everything that was durable.
 */
@Tag("storage")
class RegionStatesIT {
  private static final int STATES = 400;

  @TempDir Path folder;

  @Test
  void aRegionOpensFromEveryStateWithAllThatWasDurable() throws Exception {
    Recording recording = Recording.make(folder, RecordedRegions.class, List.of());
    RecordedDisk disk = new RecordedDisk(recording.events(), RecordedRegions.NODE);
    for (int seed = 0; seed < STATES; seed++) {
      Random random = new Random(seed);
      int cut = disk.cut(random);
      var order = RecordedDisk.NameOrder.values()[random.nextInt(2)];
      Path node = folder.resolve("state");
      disk.writeAfterCrash(cut, order, random, node);
      for (int number = 0; number < RecordedRegions.REGIONS; number++) {
        check(node, number, promised(recording.events().subList(0, cut), number), seed);
      }
      DurableFiles.deleteTree(node);
    }
  }

  /** The log index up to which the region was durable; -2 before its creation. */
  private static long promised(List<DiskEvent> events, int number) {
    long index = -2;
    for (DiskEvent event : events) {
      if (event instanceof DiskEvent.Note note && note.text().startsWith(number + " ")) {
        index = Long.parseLong(note.text().substring(2));
      }
    }
    return index;
  }

  private static void check(Path node, int number, long promised, int seed) throws Exception {
    Path region = RecordedRegions.folder(node, number);
    if (promised < -1 && !Manifest.existsIn(region)) {
      return;
    }
    try (RegionStore store = RecordedRegions.open(region, number)) {
      assertThat(store.durable().index()).as("seed %s", seed).isGreaterThanOrEqualTo(promised);
      for (SealedFile file : store.durable().files()) {
        assertThat(DurableFiles.crc32c(file.path())).as("%s", file).isEqualTo(file.crc32c());
      }
    } catch (Exception e) {
      throw new AssertionError("seed " + seed + " with all up to " + promised, e);
    }
  }
}
