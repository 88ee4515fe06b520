package io.sluice.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.crash.disk.DiskEvent;
import io.sluice.crash.disk.RecordedDisk;
import io.sluice.crash.disk.RecordedDisk.NameOrder;
import io.sluice.it.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the power while MQTT messages of several clients and databases share their syncs. */
@Tag("storage")
class SharedSyncIT {
  private static final int CUT_BATCHES = 3;

  @TempDir Path folder;

  @Test
  void aPowerCutAroundACompressedBatchLosesNoAcknowledgedMessage() throws Exception {
    try (var free = new FreePorts()) {
      List<Integer> ports = free.take(EmbeddedNode.PORT_COUNT);
      List<DiskEvent> events = Recording.make(folder, RecordedMessages.class, ports).events();
      var disk = new RecordedDisk(events, RecordedWrites.NODE);
      List<Integer> batches =
          IntStream.range(0, events.size())
              .filter(i -> isSharedByAll(events.get(i)))
              .boxed()
              .toList();
      assertThat(batches).hasSizeGreaterThanOrEqualTo(CUT_BATCHES);

      for (int batch : batches.subList(batches.size() - CUT_BATCHES, batches.size())) {
        int acknowledgement =
            IntStream.range(batch, events.size())
                .filter(i -> events.get(i) instanceof DiskEvent.Note)
                .findFirst()
                .orElseThrow();
        for (int cut : List.of(batch + 1, acknowledgement + 1)) {
          Path home = Files.createTempDirectory(folder, "home");
          disk.writeAfterCrash(cut, NameOrder.ANY, CrashState.random(cut), home);
          assertRestartKeeps(events.subList(0, cut), home, ports);
        }
      }
    }
  }

  /** Recognizes the header of a compressed batch that has an entry of each client. */
  private static boolean isSharedByAll(DiskEvent event) {
    return event instanceof DiskEvent.Written written
        && HexFormat.of()
            .formatHex(written.bytes())
            .matches(".*53420002.{8}%08x.*".formatted(RecordedMessages.CLIENTS));
  }

  private static void assertRestartKeeps(List<DiskEvent> past, Path home, List<Integer> ports)
      throws Exception {
    try (EmbeddedNode node = EmbeddedNode.start(home, ports);
        Sql sql = Sql.at("127.0.0.1", node.clientPort())) {
      for (int client = 0; client < RecordedMessages.CLIENTS; client++) {
        String database = RecordedMessages.database(client);
        int acknowledged = Collections.frequency(past, new DiskEvent.Note(database));
        assertThat(
                sql.table("SELECT v FROM root.%s.d WHERE v <= %d".formatted(database, acknowledged))
                    .rows())
            .hasSize(acknowledged)
            .isNotEmpty();
      }
      assertThat(node.fault()).isNull();
    }
  }
}
