package io.sluice.datanode.statement.load;

import static io.sluice.datanode.statement.load.LoadFixture.filesIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Loads data directories that IoTDB wrote and compacted.
 *
 * <p>Each archive holds the same invented workload: 261 devices at three depths, back-quoted names,
 * a sparse aligned device with 24 columns, and several types and encodings. It was flushed three
 * times and compacted. Deletions, late writes and a series recreated with another type followed.
 * The files come from an IoTDB 2.0.1-beta server and from the storage engine of IoTDB 1.1.2. {@code
 * points.txt} is what that server returned for {@code SELECT **}; the copy for 1.1.2 omits the two
 * series whose types that version lacks.
 */
class IotdbFilesTest {
  @TempDir Path directory;
  private final LoadFixture node = new LoadFixture();

  private Path unpack(String version) throws IOException {
    try (ZipInputStream archive =
        new ZipInputStream(
            IotdbFilesTest.class.getResourceAsStream("/iotdb-" + version + ".zip"))) {
      for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(archive, file);
      }
    }
    return directory.resolve("data");
  }

  private static Path find(Path data, String suffix) throws IOException {
    return filesIn(data).stream()
        .filter(file -> file.toString().endsWith(suffix))
        .findFirst()
        .orElseThrow();
  }

  /** Sluice needs back-quotes for fewer names than IoTDB does. */
  private static List<String> unquoted(List<String> points) {
    return points.stream().map(point -> point.replace("`", "")).sorted().toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1.2", "2.0.1"})
  void loadsExactlyThePointsThatIotdbReturns(String version) throws Exception {
    Path data = unpack(version);

    node.load(data, "ONSUCCESS=delete");

    assertThat(unquoted(node.points()))
        .isEqualTo(unquoted(Files.readAllLines(directory.resolve("points.txt"))));
    assertThat(filesIn(data)).isEmpty();
  }

  @Test
  void rejectsATruncatedDeletionFile() throws Exception {
    Path data = unpack("2.0.1");
    Path deletions = find(data, ".mods2");
    byte[] bytes = Files.readAllBytes(deletions);
    Files.write(deletions, Arrays.copyOf(bytes, bytes.length - 1));

    assertNothingIsLoaded(data, "The deletions in " + deletions + " cannot be read");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s.mods3", "%s.mods2.settle", "0-17.mods2"})
  void rejectsDeletionFilesOfUnknownKinds(String name) throws Exception {
    Path data = unpack("2.0.1");
    Path tsFile = find(data, "-1-1-0.tsfile");
    Path deletions =
        Files.move(
            find(data, ".mods2"),
            tsFile.resolveSibling(name.replace("%s", tsFile.getFileName().toString())));

    assertNothingIsLoaded(data, "The deletions in " + deletions + " cannot be read");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1.2", "2.0.1"})
  void appliesDeletionsMadeDuringACompaction(String version) throws Exception {
    Path data = unpack(version);
    Path deletions = find(data, version.startsWith("1") ? ".mods" : ".mods2");
    Files.move(deletions, Path.of(deletions.toString().replace(".mods", ".compaction.mods")));

    node.load(data, "ONSUCCESS=delete");

    assertThat(node.points()).hasSameSizeAs(Files.readAllLines(directory.resolve("points.txt")));
    assertThat(filesIn(data)).isEmpty();
  }

  private void assertNothingIsLoaded(Path data, String message) throws IOException {
    List<Path> files = filesIn(data);
    assertThatThrownBy(() -> node.load(data, ""))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(message);
    assertThat(node.cluster.databases).isEmpty();
    assertThat(filesIn(data)).isEqualTo(files);
  }
}
