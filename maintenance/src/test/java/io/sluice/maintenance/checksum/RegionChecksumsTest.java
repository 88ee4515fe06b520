package io.sluice.maintenance.checksum;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegionChecksumsTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);
  private static final LogEntry SEAL = new LogEntry.Seal();

  @TempDir Path folder;
  private int replicas;

  @Test
  void samePointsInOtherFilesAreEqual() throws IOException {
    String one = describe(row("s", 1, 10), row("s", 2, 20));

    assertThat(one).startsWith(REGION.toString()).endsWith("  2 points  root.x");
    assertThat(describe(row("s", 2, 99), SEAL, row("s", 1, 10), SEAL, row("s", 2, 20)))
        .isEqualTo(one);
  }

  @Test
  void anotherSeriesTimeOrValueDiffers() throws IOException {
    assertThat(
            List.of(
                describe(row("s", 1, 10), row("s", 2, 20)),
                describe(row("s", 1, 10), row("t", 2, 20)),
                describe(row("s", 1, 10), row("s", 3, 20)),
                describe(row("s", 1, 10), row("s", 2, 21)),
                describe(row("s", 1, 20), row("s", 2, 10))))
        .doesNotHaveDuplicates();
  }

  private static LogEntry row(String measurement, long time, long value) {
    return Writes.row("root.x.d", measurement, time, value);
  }

  private String describe(LogEntry... entries) throws IOException {
    Path directory = folder.resolve("replica" + replicas++);
    RegionStore.create(directory, new ManifestIdentity(CLUSTER, REGION, "root.x"));
    try (RegionStore store =
        RegionStore.open(
            directory,
            CLUSTER,
            REGION,
            new TsFileSealer(SealOptions.DEFAULT),
            new MemoryBudget(1 << 30),
            MissingFiles.NOWHERE)) {
      store.goLive();
      long index = 1;
      for (LogEntry entry : entries) {
        store.apply(1, index++, entry, null);
      }
      store.apply(1, index, SEAL, null);
      while (store.flushWaits()) {
        store.flushNext();
      }
    }
    return RegionChecksums.describe(directory).orElseThrow();
  }
}
