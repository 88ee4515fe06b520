package io.sluice.common.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {
  private static final StateFile.Parser<Long> NUMBER = lines -> Long.valueOf(lines.getFirst());

  private StateFile file;

  @BeforeEach
  void name(@TempDir Path directory) {
    file = new StateFile(directory.resolve("state"));
  }

  @Test
  void theVersionIsTheFirstLine() throws IOException {
    file.write("7\n");
    assertThat(file.path()).hasBinaryContent(ChecksummedText.seal("version=1\n7\n"));
    StateFile.unversioned(file.path()).write("7\n");
    assertThat(file.path()).hasBinaryContent(ChecksummedText.seal("7\n"));
  }

  @Test
  void onlyALineFeedEndsALine() throws IOException {
    file.write("name=ä\r=b\n");
    assertThat(file.read(StateFile::fields, "")).contains(Map.of("name", "ä\r=b"));
    StateFile.unversioned(file.path()).write("");
    assertThat(StateFile.unversioned(file.path()).read(lines -> lines, "")).contains(List.of());
  }

  @Test
  void aMissingFileIsNoDamage() throws IOException {
    assertThat(file.read(NUMBER, "")).isEmpty();
    assertThat(file.readIfIntact(NUMBER)).isEmpty();
  }

  @Test
  void everyFlippedBitIsDamage() throws IOException {
    file.write("7\n");
    byte[] intact = Files.readAllBytes(file.path());
    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      byte[] bytes = intact.clone();
      bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(file.path(), bytes);
      assertDamaged("its checksum does not match");
    }
  }

  @Test
  void earlierVersionsAreReadButLaterOnesAreNot() throws IOException {
    var later = new StateFile(file.path(), 2);
    file.write("7\n");
    assertThat(later.read(NUMBER, "")).contains(7L);
    later.write("7\n");
    assertDamaged("its version is unknown, perhaps that of a later release");
  }

  @Test
  void linesThatTheParserRejectsAreDamage() throws IOException {
    file.write("seven\n");
    assertDamaged("a value is missing or invalid");
  }

  @Test
  void onlyAHintSurvivesAnErrorOfTheDisk() throws IOException {
    Files.createDirectories(file.path().resolve("entry"));
    assertThatThrownBy(() -> file.readIfIntact(NUMBER)).isInstanceOf(IOException.class);
    assertThat(file.readHint(NUMBER, "")).isEmpty();
    assertThat(file.writeHint("7\n", "")).isFalse();
  }

  private void assertDamaged(String reason) throws IOException {
    assertThatThrownBy(() -> file.read(NUMBER, "Delete it."))
        .hasMessage("%s is damaged (%s). Delete it.", file.path(), reason);
    assertThat(file.readIfIntact(NUMBER)).isEmpty();
    assertThat(file.readHint(NUMBER, "")).isEmpty();
  }
}
