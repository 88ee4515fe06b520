package io.sluice.datanode.pipe.outgoing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionEffect;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DeletionChangesetTest {
  private static final Deletion DELETION =
      new Deletion(
          new TimeRange(1, 9), true, List.of(new Deletion.Device("root.d", List.of("a", "b"))));

  /** Bytes on the wire and in staging: they never change. */
  @Test
  void theBytesAreThoseOfTheFormatPage() throws Exception {
    byte[] bytes = DeletionChangeset.bytes(DELETION);
    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo(
            "534c554400010000"
                + "00000000000000010000000000000009"
                + "01"
                + "00000001"
                + "00000006726f6f742e64"
                + "00000002"
                + "0000000161"
                + "0000000162");
  }

  /** Senders before version 0.3.0 limit the range if their pipe has a start time. */
  @Test
  void deletionOfSeriesIsReadWithAllTimes() throws Exception {
    Deletion ofPoints = new Deletion(DELETION.range(), false, DELETION.devices());

    assertThat(DeletionChangeset.read(DeletionChangeset.bytes(ofPoints))).isEqualTo(ofPoints);
    assertThat(DeletionChangeset.read(DeletionChangeset.bytes(DELETION)))
        .isEqualTo(new Deletion(TimeRange.ALL, true, DELETION.devices()));
  }

  @Test
  void whatIsNoDeletionIsRefused() {
    byte[] bytes = DeletionChangeset.bytes(DELETION);
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> DeletionChangeset.read(cut)).isInstanceOf(IOException.class);
    }
    assertThatThrownBy(() -> DeletionChangeset.read(Arrays.copyOf(bytes, bytes.length + 1)))
        .hasMessageContaining("1 bytes behind");
    bytes[5] = 2;
    assertThatThrownBy(() -> DeletionChangeset.read(bytes)).hasMessageContaining("version 2");
  }

  @ParameterizedTest
  @EnumSource
  void aDeletionKeepsItsMeaningWhateverItsRange(DeletionEffect.Kind kind) throws Exception {
    var narrowed =
        new Deletion(DELETION.range(), false, DELETION.devices(), kind.over(DELETION.range()));
    assertThat(DeletionChangeset.read(DeletionChangeset.bytes(narrowed), 1)).isEqualTo(narrowed);
  }

  @Test
  void anOlderSenderCleansUpIfItDeletesFromTheStartOfItsPipe() throws Exception {
    byte[] bytes =
        DeletionChangeset.bytes(new Deletion(DELETION.range(), false, DELETION.devices()));
    bytes[7] = 0;
    assertThat(DeletionChangeset.read(bytes, 1).effect().kind())
        .isEqualTo(DeletionEffect.Kind.CLEANUP);
    assertThat(DeletionChangeset.read(bytes, 0).effect().kind())
        .isEqualTo(DeletionEffect.Kind.CORRECTION);
  }
}
