package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.Settings;
import io.sluice.datanode.replication.replica.RegionOptions;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeOptionsTest {
  private static final long GIB = 1L << 30;

  @TempDir Path folder;

  private NodeOptions options(Map<String, String> environment) throws Exception {
    return new NodeOptions(Settings.read(folder, folder, environment));
  }

  @Test
  void theLimitsOfRowsAndLogsFollowTheHeapAndTheDisk() throws Exception {
    NodeOptions defaults = options(Map.of());
    assertThat(defaults.region(GIB / 2, 100 * GIB).memtableBytesMax()).isEqualTo(GIB / 4);
    assertThat(defaults.region(8 * GIB, 1_000 * GIB).memtableBytesMax()).isEqualTo(4 * GIB);
    assertThat(defaults.region(8 * GIB, 1_000 * GIB).unsealedLogBytesMax()).isEqualTo(4 * GIB);
    assertThat(defaults.region(8 * GIB, 50 * GIB).unsealedLogBytesMax()).isEqualTo(GIB);
  }

  @Test
  void configuredLimitsTakePrecedence() throws Exception {
    RegionOptions region =
        options(
                Map.of(
                    "SLUICE_dn_write_memory_bytes_max",
                    "268435456",
                    "SLUICE_dn_unsealed_log_bytes_max",
                    "1073741824"))
            .region(8 * GIB, GIB);
    assertThat(region.memtableBytesMax()).isEqualTo(GIB / 4);
    assertThat(region.unsealedLogBytesMax()).isEqualTo(GIB);
  }
}
