package io.sluice.maintenance.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.backup.BackupReport;
import io.sluice.common.config.BackupRetention;
import io.sluice.common.file.DurableFiles;
import io.sluice.confignode.raft.Descent;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.restore.BackupCheck;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.StripeWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each backup has one file, and each letter of its content is a chunk. */
class RepositoryTest {
  private static final UUID CLUSTER = new UUID(1, 2);
  private static final String FILE = "conf/secret-name";
  private static final int CHUNK_BYTES = 100;

  @TempDir Path folder;
  private final MemoryStore store = new MemoryStore();
  private BackupCatalog.Owner owner = new BackupCatalog.Owner(CLUSTER, CLUSTER);
  private String keep = "2";
  private long nowMs;
  private long peersDescentMs;
  private Path keyFile;
  private Repository repository;

  @BeforeEach
  void prepare() throws IOException {
    keyFile = folder.resolve("key");
    RepositorySetup.run(store, keyFile);
    repository = new Repository(store, BackupKey.read(keyFile));
  }

  @Test
  void backupsShareChunksAndTheRetentionFreesThem() throws IOException {
    backUp("ab");
    backUp("bc");
    backUp("cd");
    assertThat(contents()).containsExactly("bc", "cd");
    assertThat(store.names("chunks/")).hasSize(3);
    assertThat(store.names("indexes/")).hasSize(4);

    keep = "1";
    begin(0).close();
    assertThat(store.names("chunks/")).as("before anything is uploaded").hasSize(2);
  }

  @Test
  void aFailureAtAnyRequestHarmsNoBackupAndTheUploadContinues() throws IOException {
    backUp("x");
    backUp("a");
    Map<String, byte[]> before = Map.copyOf(store.objects);
    // Two writes of the catalog, three chunks, the index twice, and the commit.
    for (int changes = 1; changes <= 8; changes++) {
      store.objects.clear();
      store.objects.putAll(before);
      store.changesLeft = changes;
      assertThatThrownBy(() -> backUp("abcd")).hasMessage("the store is down");
      assertThat(contents()).contains("a");
      List<String> uploaded =
          store.names("chunks/").stream().filter(name -> !before.containsKey(name)).toList();

      store.changesLeft = Integer.MAX_VALUE;
      backUp("abcd");
      assertThat(contents()).endsWith("abcd");
      assertThat(store.names("chunks/")).hasSize(4).containsAll(uploaded);
    }
  }

  @Test
  void aPausedRunCannotCommitAfterAnother() throws IOException {
    backUp("a");
    try (RepositoryRun paused = begin(0)) {
      BackupIndex index = copy(paused, "a");
      backUp("b");
      backUp("c");
      assertThatThrownBy(() -> paused.complete(index)).hasMessageContaining("Another backup");
    }
    assertThat(contents()).containsExactly("b", "c");
  }

  @Test
  void aCommitWhoseAnswerIsLostCounts() throws IOException {
    store.repeatsRequests = true;
    assertThat(backUp("a").number()).isEqualTo(1);
  }

  @Test
  void copiesOfAnotherAttemptCompleteNoBackup() throws IOException {
    try (RepositoryRun run = begin(1)) {
      run.savePending(copy(run, "a"));
    }
    try (RepositoryRun same = begin(1);
        RepositoryRun other = begin(2)) {
      assertThat(same.pending()).hasSize(1);
      assertThat(other.pending()).isEmpty();
    }
  }

  @Test
  void damageIsNamedAndTheNextBackupRepairsIt() throws IOException {
    List<Consumer<String>> faults =
        List.of(
            store.objects::remove,
            name -> store.objects.put(name, new byte[3]),
            name -> store.objects.get(name)[25] ^= 1,
            name -> store.objects.put(name, store.objects.get(store.objects.higherKey(name))));
    backUp("ab");
    for (Consumer<String> fault : faults) {
      String name = store.names("chunks/").get(0);
      fault.accept(name);
      assertThatThrownBy(this::contents)
          .isInstanceOf(DamagedBackupException.class)
          .hasMessageContainingAll(name.substring(0, name.indexOf('.')), FILE);
      assertThat(backUp("ab").damage()).contains("1 of the objects", "intact again");
      assertThat(contents()).containsExactly("ab", "ab");
    }
    assertThat(backUp("ab").damage()).isEmpty();
    store.objects.remove(store.names("chunks/").get(0));
    assertThat(backUp("c").damage()).contains("backups [6] are damaged");
  }

  @Test
  void anObjectThatTheStoreCannotReadStopsNoBackup() throws IOException {
    backUp("a");
    store.unreadable.addAll(store.names("chunks/"));
    assertThat(backUp("a").damage()).contains("intact again");
    assertThat(contents()).containsExactly("a", "a");
  }

  @Test
  void anUnreadableIndexKeepsItsChunks() throws IOException {
    backUp("a");
    List<byte[]> copies = store.names("indexes/").stream().map(store.objects::get).toList();
    copies.forEach(index -> index[25] ^= 1);
    DurableFiles.deleteTree(folder.resolve("cache"));

    assertThat(backUp("b").damage()).contains("[1]");
    copies.forEach(index -> index[25] ^= 1);
    assertThat(contents()).containsExactly("a", "b");
  }

  @Test
  void anyOneObjectOfAnEarlierBackupIsReplaced() throws IOException {
    for (int object = 0; object < 5; object++) {
      keep = "1";
      try (RepositoryRun run = begin(0)) {
        run.complete(
            new StripeWriter(run.chunks()).protect(copy(run, "ab"), List.of(), run.chunks()));
      }
      List<String> names = store.names("").stream().filter(name -> name.contains("/")).toList();
      assertThat(names).hasSize(5);
      store.objects.get(names.get(object))[25] ^= 1;
      keep = "2";

      assertThat(backUp("c").damage()).contains("1 of the objects", "intact again");

      try (var reader = new RepositoryReader(repository)) {
        BackupCheck.run(
            reader,
            /* quick= */ false,
            new PrintStream(new ByteArrayOutputStream(), false, StandardCharsets.UTF_8));
      }
      assertThat(contents()).containsExactly("ab", "c");
    }
  }

  @Test
  void eitherCopyOfAnIndexSuffices() throws IOException {
    backUp("a");
    for (String name : store.names("indexes/")) {
      store.unreadable.add(name);
      assertThat(contents()).containsExactly("a");
      store.unreadable.clear();
      byte[] removed = store.objects.remove(name);
      assertThat(contents()).containsExactly("a");
      store.objects.put(name, removed);
    }
  }

  @Test
  void aConfigNodeThatWasOmittedIsNoOlderCopy() throws IOException {
    nowMs = 1_000;
    backUp("a");
    nowMs = 2_000;
    backUp("b");
    new Descent(folder).write(1_000);

    peersDescentMs = 1_000;
    assertRefused("older than backup 2");
    peersDescentMs = 2_000;
    assertThat(backUp("c").number()).isEqualTo(3);
  }

  @Test
  void backupsSurviveTheirCatalog() throws IOException {
    backUp("a");
    backUp("b");
    store.objects.put("catalog", new byte[50]);
    assertThat(contents()).containsExactly("a", "b");
    store.objects.get(store.names("indexes/").get(0))[0] ^= 1;
    assertThatThrownBy(() -> backUp("c")).hasMessageContaining("--take-over");
    Ownership.takeOver(repository, owner, Long.MAX_VALUE, false);
    assertThat(backUp("c").number()).isEqualTo(3);
    assertThat(contents()).containsExactly("b", "c");
  }

  @Test
  void aRestoredCopyChangesNothingUntilItTakesOver() throws IOException {
    backUp("a");
    BackupCatalog.Owner original = owner;
    owner = new BackupCatalog.Owner(CLUSTER, new UUID(3, 4));
    assertRefused("--take-over");
    Ownership.takeOver(repository, owner, Long.MAX_VALUE, false);
    backUp("b");
    owner = original;
    assertRefused("another copy");
    assertThatThrownBy(
            () ->
                Ownership.takeOver(
                    repository, new BackupCatalog.Owner(new UUID(5, 6), CLUSTER), 0, false))
        .hasMessageContaining("another cluster");
  }

  @Test
  void aWrongKeyChangesNothing() throws IOException {
    backUp("a");
    repository = new Repository(store, BackupKey.generate());
    assertRefused("The key is wrong");
    assertThatThrownBy(this::contents).hasMessageContaining("The key is wrong");
    assertThatThrownBy(() -> Ownership.takeOver(repository, owner, Long.MAX_VALUE, false))
        .hasMessageContaining("The key is wrong");
    assertThatThrownBy(() -> RepositorySetup.run(store, folder.resolve("new")))
        .hasMessageContaining("Copy the key");
  }

  @Test
  void aKeyIsReadAsEditorsSaveIt() throws IOException {
    backUp("a");
    String text = "\uFEFFOur cloud:\r\n " + Files.readString(keyFile).strip() + "\r\n";
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      repository = new Repository(store, BackupKey.read(Files.writeString(keyFile, text, charset)));
      assertThat(contents()).containsExactly("a");
    }
  }

  @Test
  void aStoreWithoutConditionalWritesIsRejected() {
    store.objects.clear();
    store.ignoresConditions = true;
    assertThatThrownBy(() -> RepositorySetup.run(store, keyFile))
        .hasMessageContaining("conditional writes");
    assertThat(store.objects).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOlderCopyNeverDisplacesTheBackupsThatItLacks(boolean diskImage) throws IOException {
    nowMs = 1_000;
    backUp("a");
    nowMs = 2_000;
    backUp("ab");
    nowMs = 3_000;
    new Descent(folder).write(1_000);
    owner = diskImage ? owner : new BackupCatalog.Owner(CLUSTER, new UUID(3, 4));

    assertRefused("older than backup 2");
    assertThatThrownBy(() -> Ownership.takeOver(repository, owner, 1_000, false))
        .hasMessageContaining("from 1970-01-01T00:00:01Z to 1970-01-01T00:00:02Z");
    assertThat(Ownership.takeOver(repository, owner, 1_000, true)).containsExactly(2);
    assertThatThrownBy(() -> Ownership.unpin(repository, owner))
        .hasMessageContaining("START BACKUP");
    for (String content : List.of("ac", "ad", "ae")) {
      backUp(content);
    }
    assertThat(contents()).containsExactly("ab", "ad", "ae");

    assertThat(Ownership.unpin(repository, owner)).containsExactly(2);
    backUp("af");
    assertThat(contents()).containsExactly("ae", "af");
  }

  @Test
  void aClockThatGoesBackMakesNoCopyOlder() throws IOException {
    nowMs = 9_000;
    backUp("a");
    nowMs = 2_000;
    backUp("b");
    backUp("c");
    assertThat(Ownership.takeOver(repository, owner, 2_000, false)).isEmpty();
  }

  private void assertRefused(String reason) {
    Map<String, byte[]> before = Map.copyOf(store.objects);
    assertThatThrownBy(() -> backUp("z")).hasMessageContaining(reason);
    assertThat(store.objects).isEqualTo(before);
  }

  private RepositoryRun begin(long attempt) throws IOException {
    return new RepositoryRun(
        repository,
        new RepositoryRun.Terms(
            owner,
            attempt,
            peersDescentMs,
            BackupRetention.parse(keep),
            new RegularCheck(Duration.ofHours(1), Duration.ofDays(30), Long.MAX_VALUE),
            folder.resolve("cache"),
            Optional.of(new Descent(folder))),
        nowMs);
  }

  private BackupIndex copy(RepositoryRun run, String letters) throws IOException {
    List<StoredFile.Chunk> chunks = new ArrayList<>();
    for (int i = 0; i < letters.length(); i++) {
      byte[] content =
          letters.substring(i, i + 1).repeat(CHUNK_BYTES).getBytes(StandardCharsets.US_ASCII);
      chunks.add(run.chunks().add(content));
    }
    var file = new StoredFile(0, chunks);
    return new BackupIndex(
        CLUSTER,
        List.of(
            new NodeBackup(0, 1, nowMs, Map.of(), Map.of(), new TreeMap<>(Map.of(FILE, file)))));
  }

  private BackupReport backUp(String letters) throws IOException {
    RepositoryRun run = begin(0);
    try (run) {
      run.complete(copy(run, letters));
    }
    return run.report(0, false);
  }

  /** Restores all backups. */
  private List<String> contents() throws IOException {
    List<String> contents = new ArrayList<>();
    Path restored = folder.resolve("restored");
    try (var reader = new RepositoryReader(repository)) {
      for (int number : reader.numbers()) {
        reader
            .chunks()
            .extract(reader.index(number).files().findFirst().orElseThrow(), FILE, restored);
        contents.add(
            Files.readString(restored).replaceAll("(.)\\1{" + (CHUNK_BYTES - 1) + "}", "$1"));
      }
    }
    return contents;
  }
}
