package io.sluice.confignode.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Receipts;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AddReceiptTest {
  private ClusterImage image = ClusterImage.EMPTY;

  @Test
  void aStreamKeepsItsLatestReceiptsWhateverOtherStreamsBring() {
    add(new AddReceipt("quiet", 0, ""));
    for (int i = 0; i <= Receipts.FINGERPRINTS_MAX; i++) {
      add(new AddReceipt("busy", i, ""));
    }
    assertThat(new AddReceipt("quiet", 0, "").existsIn(image)).isTrue();
    assertThat(new AddReceipt("quiet", 1, "").existsIn(image)).isFalse();
    assertThat(new AddReceipt("busy", 0, "").existsIn(image)).isFalse();
    assertThat(new AddReceipt("busy", 1, "").decide(image, 0)).isEmpty();
  }

  @Test
  void theStreamsThatWereIdleLongestMakeRoom() {
    List<Long> full = LongStream.range(0, Receipts.FINGERPRINTS_MAX).boxed().toList();
    for (int i = 0; i < 1_000; i++) {
      image = image.replay(List.of(new MetadataRecord.ReceiptsAdded("s" + i, i, full)));
    }
    add(new AddReceipt("s0", -1, ""));
    assertThat(image.receipts()).containsKeys("s0", "s10", "s999").doesNotContainKeys("s1", "s2");
  }

  @Test
  void aReceiptThatNamesADatabaseDoesNotOutliveIt() {
    AddReceipt bound = new AddReceipt("s", 100, "root.a.b");
    AddReceipt free = new AddReceipt("t", 100, "");
    createDatabase(1);
    add(bound);
    add(free);
    assertThat(bound.existsIn(image)).isTrue();
    createDatabase(2);
    assertThat(bound.existsIn(image)).isFalse();
    assertThat(free.existsIn(image)).isTrue();
  }

  private void createDatabase(long generation) {
    Database database = new Database("root.a", generation, 1, List.of(), 0);
    image = image.replay(List.of(new MetadataRecord.DatabaseSet(database)));
  }

  private void add(AddReceipt receipt) {
    image = image.replay(receipt.decide(image, 10_000));
  }
}
