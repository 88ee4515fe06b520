package io.sluice.maintenance.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.file.ChecksummedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupIndexTest {
  private static final String HASH =
      "00112233445566778899aabbccddeeff0123456789abcdeffedcba9876543210";

  private static final String OF_VERSION_0_3_0 =
      """
      version 1
      cluster 00000000-0000-0001-0000-000000000002
      node 0 1 1795410145373
      directory dn_data_dirs data/my+data
      log 00000000-0000-0003-0000-000000000004 5 60 1 1 2 3
      file conf/empty 0
      file dn_data_dirs/a.tsfile fffffffe %s 4194304 %s 7
      node -1 2 1795410145999
      """
          .formatted(HASH, "f".repeat(64));

  @TempDir Path folder;

  @Test
  void indexOfVersion030IsReadAndWrittenUnchanged() throws IOException {
    byte[] stored = ChecksummedText.seal(OF_VERSION_0_3_0);
    BackupIndex index = BackupIndex.read(Files.write(folder.resolve("backup-1"), stored));

    assertThat(index.sizeBytes()).isEqualTo(4_194_311);
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    index.writeTo(written);
    assertThat(written.toByteArray()).isEqualTo(stored);
  }

  @Test
  void stripesFollowTheChecksumAtWhichEarlierVersionsStop() throws IOException {
    String first = new String(ChecksummedText.seal(OF_VERSION_0_3_0), StandardCharsets.UTF_8);
    byte[] stored = ChecksummedText.seal(first + "stripe " + "a".repeat(64) + " 4194305 1 0\n");

    BackupIndex index = BackupIndex.read(Files.write(folder.resolve("backup-1"), stored));

    assertThat(index.stripes().get(0).members())
        .extracting(StoredFile.Chunk::lengthBytes)
        .containsExactly(7, 4_194_304);
    var written = new ByteArrayOutputStream();
    index.writeTo(written);
    assertThat(written.toByteArray()).isEqualTo(stored);
  }

  @Test
  void everyTruncationIsDamage() throws IOException {
    byte[] stored = ChecksummedText.seal(OF_VERSION_0_3_0);
    for (int length = 0; length < stored.length; length++) {
      Path file = Files.write(folder.resolve("backup-1"), Arrays.copyOf(stored, length));
      assertThatThrownBy(() -> BackupIndex.read(file)).hasMessageContaining("its checksum");
    }
  }

  @Test
  void laterVersionIsRefused() throws IOException {
    Path file = Files.write(folder.resolve("backup-1"), ChecksummedText.seal("version 2\n"));
    assertThatThrownBy(() -> BackupIndex.read(file)).hasMessageContaining("newer version");
  }
}
