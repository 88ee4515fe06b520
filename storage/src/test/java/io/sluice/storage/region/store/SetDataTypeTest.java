package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.Route;
import io.sluice.storage.convert.StoredValueCheck;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;

class SetDataTypeTest extends StoreFixture {
  private static final TypeChange TO_DOUBLE = change(TSDataType.DOUBLE);

  private static TypeChange change(TSDataType type) {
    return new TypeChange(
        DEVICE, new SeriesSpec("s", type, TSEncoding.PLAIN, CompressionType.LZ4), Route.HERE);
  }

  @Test
  void theBodyIsThatOfTheFormatPage() throws Exception {
    LogEntry entry = new LogEntry.SetDataType(TO_DOUBLE);
    byte[] bytes = LogEntryBytes.encode(entry);
    assertThat(bytes[3]).isEqualTo((byte) 85);
    assertThat(HexFormat.of().formatHex(bytes, 12, bytes.length))
        .isEqualTo("00000008726f6f742e782e64" + "00000001" + "0000000173" + "040007" + "00");
    assertThat(LogEntryBytes.decode(ByteBuffer.wrap(bytes))).isEqualTo(entry);
  }

  @Test
  void aChangeThatCanLoseValuesIsRefused() throws Exception {
    apply(Writes.row(DEVICE, "s", 1, 10));
    assertThat(apply(new LogEntry.SetDataType(change(TSDataType.INT32))))
        .isInstanceOfSatisfying(
            ApplyResult.Refused.class,
            refused -> assertThat(refused.message()).contains("are [DOUBLE, TIMESTAMP]"));
    assertThat(store.image().typeChanges()).isEmpty();
  }

  @Test
  void theSecondCheckFindsAValueThatWasWrittenAfterTheFirst() throws Exception {
    apply(Writes.row(DEVICE, "s", 1, 1L << 53));
    var check = new StoredValueCheck(store, TO_DOUBLE);
    assertThat(check.run()).isEmpty();
    apply(Writes.row(DEVICE, "s", 2, -(1L << 53) - 1));
    assertThat(check.run()).get().asString().contains("the value -9007199254740993");
  }

  @Test
  void theChangesOfADeletedSeriesAreForgotten() throws Exception {
    apply(Writes.row(DEVICE, "s", 1, 10));
    apply(new LogEntry.SetDataType(TO_DOUBLE));
    assertThat(store.image().typeChanges()).containsOnlyKeys(2L);
    apply(new LogEntry.DeleteSeries(List.of(PathPattern.parse(DEVICE + ".s"))));
    assertThat(store.image().typeChanges()).isEmpty();
  }
}
