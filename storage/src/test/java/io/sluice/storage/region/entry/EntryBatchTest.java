package io.sluice.storage.region.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryBatchTest {
  private static final UUID REGION = new UUID(1, 2);
  private static final UUID OTHER = new UUID(3, 4);

  /**
   * Version 1 as docs/formats/log-entry.md has it: a log on disk is read by every later release.
   */
  private static final String GOLDEN =
      "53420001"
          + "d165b67c"
          + "00000003"
          + "00000000000000010000000000000002"
          + "02"
          + "00".repeat(24)
          + "00000006"
          + "726f6f742e78"
          + "00000000000000030000000000000004"
          + "01"
          + "0000000000000005"
          + "0000000000000006"
          + "0000000000000007"
          + "00000002"
          + "0809"
          + "00000000000000010000000000000002"
          + "03"
          + "00".repeat(24)
          + "00000000";

  /** Version 2. */
  private static final String COMPRESSED =
      "53420002"
          + "1f57130d"
          + "000000030000008f"
          + "7801636000034608c5c0c4046560a3d88af2f34bf42aa052cc509a05a697152ac006a5d98134130727940753c504d3071547a500f71802a9";

  private static final List<EntryBatch.Item> ITEMS =
      List.of(
          EntryBatch.Item.begin(REGION, "root.x"),
          new EntryBatch.Item(
              OTHER, EntryBatch.Kind.ENTRY, new UUID(5, 6), 7, ByteBuffer.wrap(new byte[] {8, 9})),
          EntryBatch.Item.end(REGION));

  @Test
  void isWrittenAsTheFormatSays() {
    assertThat(HexFormat.of().formatHex(EntryBatch.encode(ITEMS))).isEqualTo(GOLDEN);
  }

  @Test
  void isReadAsItWasWritten() throws Exception {
    ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(GOLDEN)).asReadOnlyBuffer();
    assertThat(EntryBatch.isBatch(bytes)).isTrue();
    assertThat(EntryBatch.decode(bytes)).isEqualTo(ITEMS);
    assertThat(EntryBatch.decode(bytes).get(0).database()).isEqualTo("root.x");
    assertThat(EntryBatch.decode(ByteBuffer.wrap(EntryBatch.encode(List.of())))).isEmpty();
  }

  @Test
  void aCompressedBatchHasTheSameItems() throws Exception {
    byte[] plain = EntryBatch.encode(ITEMS);
    assertThat(EntryBatch.compress(plain)).hasSizeLessThan(plain.length / 2);
    assertThat(EntryBatch.decode(ByteBuffer.wrap(EntryBatch.compress(plain)))).isEqualTo(ITEMS);
    assertThat(EntryBatch.decode(ByteBuffer.wrap(HexFormat.of().parseHex(COMPRESSED))))
        .isEqualTo(ITEMS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangedByteIsNoticed(boolean compressed) {
    byte[] bytes = HexFormat.of().parseHex(compressed ? COMPRESSED : GOLDEN);
    for (int i = 2; i < bytes.length; i++) {
      byte[] changed = bytes.clone();
      changed[i] ^= 1;
      assertThatThrownBy(() -> EntryBatch.decode(ByteBuffer.wrap(changed)))
          .as("byte %d", i)
          .isInstanceOf(CorruptLogEntryException.class);
    }
  }
}
