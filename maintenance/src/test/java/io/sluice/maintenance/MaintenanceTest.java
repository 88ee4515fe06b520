package io.sluice.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.node.UnfinishedCommand;
import io.sluice.confignode.ConfigNode;
import io.sluice.confignode.ConfigNodeOptions;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.store.RegionStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands on the directory of a real ConfigNode. BackupIT covers running clusters. */
@Tag("storage")
@Tag("essential")
class MaintenanceTest {
  @TempDir static Path template;
  private static UUID clusterId;

  @TempDir Path folder;
  private Path home;
  private Path backups;
  private Path restored;
  private int status;

  @BeforeAll
  static void foundCluster() throws Exception {
    clusterId = startConfigNode(template);
  }

  private static UUID startConfigNode(Path home) throws Exception {
    return startConfigNode(home, "test");
  }

  private static UUID startConfigNode(Path home, String name) throws Exception {
    var options = ConfigNodeOptions.initialMember(home.resolve("data/confignode/system"), name);
    try (ConfigNode node = new ConfigNode(options, new SimpleMeterRegistry())) {
      node.start();
      assertThat(node.image().identity().orElseThrow().clusterId()).isEqualTo(node.clusterId());
      assertThat(node.image().identity().orElseThrow().clusterName()).isEqualTo(name);
      return node.clusterId();
    }
  }

  @BeforeEach
  void createHome() throws IOException {
    home = folder.resolve("home");
    backups = folder.resolve("backups");
    restored = folder.resolve("restored");
    for (Path file : files(template)) {
      write(home.resolve(template.relativize(file)), Files.readAllBytes(file));
    }
    write(home.resolve("conf/iotdb-common.properties"), bytes("cluster_name=test\n"));
    addJar("first.jar");
  }

  @Test
  void restoreBringsBackMetadataConfigurationAndFunctions() throws Exception {
    backUp();
    write(restored.resolve("conf/iotdb-common.properties"), bytes("shipped"));

    assertThat(restore()).contains("Restored ConfigNode 0", "from backup 1");

    assertThat(restored.resolve("conf/iotdb-common.properties")).hasContent("cluster_name=test");
    assertThat(restored.resolve("conf/iotdb-common.properties.before-restore"))
        .hasContent("shipped");
    assertThat(restored.resolve("ext/udf/first.jar"))
        .hasSameBinaryContentAs(home.resolve("ext/udf/first.jar"));
    assertThat(startConfigNode(restored)).isEqualTo(clusterId);
  }

  @Test
  void secondBackupCopiesOnlyWhatIsNew() throws IOException {
    backUp();
    assertThat(backUp()).contains("Backup 2 is complete", "copied 0.");
    addJar("second.jar");
    long before = DurableFiles.bytesBelow(backups.resolve("chunks"));
    String output = backUp();
    long added = DurableFiles.bytesBelow(backups.resolve("chunks")) - before;
    // The new file, and the parity of its stripe.
    assertThat(added).isBetween(2_001L, 1_000L + 4_097);
    assertThat(output).contains(String.format(Locale.ROOT, "copied %,d.", added));
  }

  @Test
  void onlyTheOwnerCanReadBackupsAndRestoredFiles() throws IOException {
    backUp();
    restore();

    try (Stream<Path> stored = Files.walk(backups);
        Stream<Path> written = Files.walk(restored)) {
      for (Path path : Stream.concat(stored, written).toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .as("%s", path)
            .endsWith("------");
      }
    }
  }

  @Test
  void anyOneDamagedFileIsNamedAndCostsNothing() throws IOException {
    backUp();
    restore();
    Map<Path, String> whole = contents(restored);
    List<Path> parts = new ArrayList<>(files(backups.resolve("chunks")));
    parts.addAll(List.of(backups.resolve("backup-1"), backups.resolve("backup-1.copy")));
    for (Path file : parts) {
      byte[] intact = Files.readAllBytes(file);
      byte[] altered = intact.clone();
      altered[intact.length / 2] ^= 1;
      Files.write(file, parts.indexOf(file) % 2 == 0 ? altered : new byte[intact.length / 2]);
      DurableFiles.deleteTree(restored);

      assertThat(restore()).contains("Restored");
      assertThat(contents(restored)).isEqualTo(whole);
      assertFailure(run("check-backup", "--from", backups), file.toString(), "but complete");
      Files.write(file, intact);
    }
    assertThat(run("check-backup", "--from", backups)).startsWith("Backup 1: intact");
  }

  @Test
  void furtherDamageMustBeAcceptedAndTheNodeThenStarts() throws Exception {
    backUp();
    String metadata =
        Files.readAllLines(backups.resolve("backup-1")).stream()
            .filter(line -> line.matches("file \\S*/(log_|snapshot\\.)[^. ]* .*"))
            .collect(Collectors.joining());
    for (Path chunk : files(backups.resolve("chunks"))) {
      if (!metadata.contains(chunk.getFileName().toString())) {
        Files.delete(chunk);
      }
    }

    assertFailure(restore(), "The backup is damaged", "is missing", "--accept-damage");
    assertThat(restored).doesNotExist();

    assertThat(restore("--accept-damage")).contains("first.jar", "raft-meta.conf", "Restored");
    assertThat(startConfigNode(restored)).isEqualTo(clusterId);
  }

  @Test
  void backupsCanBeRestoredWithoutTheirLockFile() throws IOException {
    backUp();
    Files.delete(backups.resolve("sluice-backups.lock"));

    assertThat(restore()).contains("Restored");
  }

  @Test
  void nextBackupReplacesDamagedChunks() throws IOException {
    backUp();
    for (Path chunk : files(backups.resolve("chunks"))) {
      Files.write(chunk, new byte[(int) Files.size(chunk)]);
      Files.setLastModifiedTime(chunk, FileTime.from(Instant.parse("2200-01-01T00:00:00Z")));
    }

    backUp();

    assertThat(restore("--backup", 1)).contains("Restored");
  }

  @Test
  void failedBackupLeavesTheDirectoryAsItWas() throws IOException {
    backUp();
    addJar("second.jar");
    write(backups.resolve("pending.new/obstacle"), bytes(""));
    List<Path> before = files(backups);

    assertFailure(run("backup", "--home", home, "--to", backups), "pending.new");

    assertThat(files(backups)).isEqualTo(before);
    assertThat(restore()).contains("from backup 1");
  }

  @Test
  void keepRemovesOldBackupsAndWhatOnlyTheyContain() throws IOException {
    backUp();
    int chunks = files(backups.resolve("chunks")).size();
    Files.delete(home.resolve("ext/udf/first.jar"));
    backUp();

    assertThat(backUp("--keep", 2)).contains("Removed backup 1.");

    assertThat(files(backups.resolve("chunks"))).hasSize(chunks - 1);
    assertFailure(restore("--backup", 1), "has no backup 1", "[2, 3]");
    assertThat(restore("--backup", 2)).contains("Restored");
  }

  @Test
  void unsuitableDirectoriesAreRejected() throws IOException {
    assertFailure(run("backup", "--home", home, "--to", folder), "is not a backup directory");
    assertFailure(run("backup", "--home", home, "--to", home.resolve("conf/b")), "is inside");
    assertFailure(run("backup", "--home", restored, "--to", backups), "holds no node");
    assertFailure(restore(), "is not a backup directory");
    assertFailure(run("backup", "--to", backups, "--keep", 0), "--keep requires a number");
    backUp();
    List<Path> before = files(home);
    assertFailure(run("restore", "--from", backups, "--home", home), "is not empty");
    assertThat(files(home)).isEqualTo(before);
  }

  @Test
  void indexCannotNameAFileOutsideTheNode() throws IOException {
    backUp();
    Path index = backups.resolve("backup-1");
    String text = ChecksummedText.open(Files.readString(index)).orElseThrow();
    Files.write(index, ChecksummedText.seal(text.replace("/first.jar", "/../../../first.jar")));

    Files.delete(backups.resolve("backup-1.copy"));

    assertFailure(restore(), "invalid file name");
  }

  @Test
  void interruptedRestoreBlocksTheStartUntilItIsRepeated() throws IOException {
    backUp();
    Path obstacle = write(restored.resolve("ext"), bytes(""));
    assertFailure(restore(), "ext");
    assertThatThrownBy(new UnfinishedCommand(restored)::requireNone)
        .hasMessageContaining("restore has not finished");
    Files.delete(obstacle);

    assertThat(restore()).contains("Restored");
    new UnfinishedCommand(restored).requireNone();
  }

  @Test
  void repeatedRestoreKeepsDataThatWasMovedBackInTheMeantime() throws IOException {
    backUp();
    Path obstacle = write(restored.resolve("ext"), bytes(""));
    assertFailure(restore(), "ext");
    Files.delete(obstacle);
    Files.move(restored.resolve("data"), folder.resolve("half-restored"));
    Path newer = write(restored.resolve("data/confignode/system/newer"), bytes("rows"));

    assertFailure(restore(), "is not empty");
    assertThat(newer).hasContent("rows");
  }

  @Test
  void newIdentityTakesTheConfiguredNameUnlessItIsTheDefault() throws Exception {
    write(
        home.resolve("data/datanode/system/system.properties"),
        ChecksummedText.seal("version=1\ncluster_id=" + clusterId + "\nnode_id=1\n"));
    Path conf = write(home.resolve("conf/iotdb-common.properties"), bytes("cluster_name=s$18\n"));
    assertThat(run("new-identity", "--home", home)).contains("Its name is s$18.");
    Files.delete(conf);
    assertThat(run("new-identity", "--home", home)).contains("Its name is s$18.");

    startConfigNode(home, "s$18");
  }

  @Test
  void newIdentityLeavesTheSubscriptionsToTheOriginal() throws Exception {
    Path system = home.resolve("data/datanode/system");
    write(
        system.resolve("system.properties"),
        ChecksummedText.seal("version=1\ncluster_id=" + clusterId + "\nnode_id=1\n"));
    Path progress = write(system.resolve("collectors/one/progress"), bytes("ticket"));

    run("new-identity", "--home", home);

    assertThat(progress).doesNotExist();
  }

  @Test
  void newIdentityCanBeRepeatedAfterAnInterruptionAtEveryStep() throws Exception {
    Path dataNode = home.resolve("data/datanode/system/system.properties");
    write(dataNode, ChecksummedText.seal("version=1\ncluster_id=" + clusterId + "\nnode_id=1\n"));
    UUID regionId = UUID.randomUUID();
    Path region = home.resolve("data/datanode/data/regions/" + regionId);
    RegionStore.create(region, new ManifestIdentity(clusterId, regionId, "root.x"));
    List<Path> obstacles =
        List.of(
            region.resolve("manifest-2.new"),
            home.resolve("data/confignode/system/identity.new"),
            dataNode.resolveSibling("system.properties.new"));

    for (Path obstacle : obstacles) {
      Files.createDirectory(obstacle);
      assertFailure(run("new-identity", "--home", home), obstacle.toString());
      assertFailure(
          run("backup", "--home", home, "--to", backups), "new-identity has not finished");
      Files.delete(obstacle);
    }
    String output = run("new-identity", "--home", home);

    UUID newId = startConfigNode(home);
    assertThat(output).contains("cluster ID " + newId + " instead of " + clusterId);
    assertThat(newId).isNotEqualTo(clusterId);
    assertThat(dataNode).content().contains(newId.toString());
    Manifest.open(region, region.resolve("files"), newId, regionId);
  }

  @Test
  void newIdentityRejectsANodeOfALargerCluster() {
    assertFailure(run("new-identity", "--home", home), "Only a standalone node");
  }

  private void assertFailure(String output, String... texts) {
    assertThat(output).contains(texts);
    assertThat(status).isPositive();
  }

  private String backUp(Object... options) {
    String output = run("backup", "--home", home, "--to", backups, options);
    assertThat(status).as(output).isZero();
    return output;
  }

  private String restore(Object... options) {
    return run("restore", "--from", backups, "--home", restored, options);
  }

  /** Runs a command; an array among the arguments stands for its elements. */
  private String run(String command, Object... arguments) {
    List<String> words =
        Stream.of(arguments)
            .flatMap(
                each -> each instanceof Object[] several ? Stream.of(several) : Stream.of(each))
            .map(String::valueOf)
            .toList();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    status = new Maintenance(folder, Map.of(), out, out).run(command, words);
    return output.toString(StandardCharsets.UTF_8);
  }

  private void addJar(String name) throws IOException {
    byte[] content = new byte[1_000];
    new Random(name.hashCode()).nextBytes(content);
    write(home.resolve("ext/udf").resolve(name), content);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static Path write(Path file, byte[] content) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.write(file, content);
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static Map<Path, String> contents(Path directory) throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    for (Path file : files(directory)) {
      contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
    }
    return contents;
  }
}
