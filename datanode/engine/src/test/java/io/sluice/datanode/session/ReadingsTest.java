package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.device.DeviceEntry;
import io.sluice.common.device.DeviceReporter;
import io.sluice.common.device.KnownDevices;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/** Only the points that clients write are readings of devices. */
class ReadingsTest extends SessionFixture {
  /** Returns two rows in which {@code b} is null where the bitmap says so. */
  private static Tablet withNulls(String device, long time, int nulls) {
    ByteBuffer values = ByteBuffer.allocate(27).putInt(1).putInt(1).putDouble(2).putDouble(2);
    return new Tablet(
        device,
        false,
        List.of("a", "b"),
        List.of(TSDataType.INT32, TSDataType.DOUBLE),
        2,
        LogEntry.TabletLayout.PLAIN,
        ByteBuffer.allocate(16).putLong(time - 1).putLong(time).flip(),
        values.put((byte) 0).put((byte) 1).put((byte) nulls).flip());
  }

  @Test
  void rowsAndTabletsCountButNullsAndResultsDoNot() throws Exception {
    DeviceReporter reporter = cluster.readings.watchFor(1, List.of(PathPattern.parse("root.**")));
    cluster.readings.updateScopes(selection -> selection);
    reporter.received(new KnownDevices(1, 3_000, ByteBuffer.allocate(0)));
    for (int second = 0; second < 10; second++) {
      cluster.watchedMs += 1_000;
      write(cluster.watchedMs);
      cluster.readings.tick();
    }
    assertThat(reporter.next(false).orElseThrow().decoded())
        .extracting(DeviceEntry::path)
        .containsExactlyInAnyOrder(
            "root.p.sql",
            "root.p.sql.a",
            "root.p.early",
            "root.p.early.a",
            "root.p.early.b",
            "root.p.late",
            "root.p.late.a",
            "root.p.late.b",
            "root.p.never",
            "root.p.never.a");
  }

  private void write(long time) throws StatusException {
    execute(root, "INSERT INTO root.p.sql(time, a) VALUES (%d, 1)".formatted(time));
    StatementResult copied =
        cluster
            .executor()
            .execute(
                "SELECT a INTO root.p.copy(a) FROM root.p.sql",
                new StatementContext("root", ZoneOffset.UTC));
    assertThat(PrintedTable.of((StatementResult.Rows) copied)).contains("root.p.copy.a");
    root.writer().writeTablet(withNulls("root.p.early", time, 0b10)).orThrow();
    root.writer().writeTablet(withNulls("root.p.late", time, 0b01)).orThrow();
    root.writer().writeTablet(withNulls("root.p.never", time, 0b11)).orThrow();
  }
}
