package io.sluice.maintenance.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.backup.BackupReport;
import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.common.config.BackupRetention;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.restore.BackupCheck;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.StripeWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up more chunks than one request lists. Each chunk contains its number. */
class LargeRepositoryTest {
  private static final UUID CLUSTER = new UUID(1, 2);
  private static final BackupCatalog.Owner OWNER = new BackupCatalog.Owner(CLUSTER, CLUSTER);
  private static final int CHUNKS = 1_600;
  private static final long HOUR_MS = 3_600_000;

  @TempDir Path folder;

  private final MemoryStore store = new MemoryStore();
  private Repository repository;
  private String node = "first";
  private long nowMs = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();

  /** Too small for any object. */
  private long monthlyBytes = 1;

  @BeforeEach
  void prepare() throws IOException {
    RepositorySetup.run(store, folder.resolve("key"));
    repository = new Repository(store, BackupKey.read(folder.resolve("key")));
    backUp(0);
  }

  @Test
  void requestsFollowTheChangesOnAnyNode() throws IOException {
    for (int id = 0; id < 3; id++) {
      node = "node" + id;
      backUp(0);
    }
    for (int first = 10; first <= 100; first += 10) {
      node = "node" + first % 3;
      store.listed = 0;
      BackupUsage usage = backUp(first).cost().own();
      assertThat(store.listed).isLessThan(CHUNKS / 8);
      // Ten uploads and ten deletions.
      assertThat(usage.requests()).isBetween(20L, 42L);
      assertThat(store.names("chunks/")).hasSize(CHUNKS);
    }
    assertThat(store.names("indexes/")).hasSizeLessThanOrEqualTo(6);
    assertIntact();
  }

  @Test
  void aNodeDownloadsNoIndexThatItHasWritten() throws IOException {
    store.unreadable.addAll(store.names("indexes/"));
    BackupReport report = backUp(1);
    assertThat(report.cost().own().downloadedBytes()).isLessThan(1_000);
    assertThat(report.damage()).isEmpty();
  }

  @Test
  void theNodesOfAClusterDownloadOnlyWhatHasChanged() throws IOException {
    for (int first = 0; first < 6; first++) {
      if (first == 5) {
        store.unreadable.addAll(store.names("indexes/0-"));
      }
      long downloadedBytes = 0;
      List<NodeBackup> copied = new ArrayList<>();
      BackupIndex index = null;
      for (int id = 1; id <= 3; id++) {
        node = "node" + id;
        RepositoryRun run = begin();
        try (run) {
          assertThat(run.pending()).isEqualTo(copied);
          copied.add(copy(run, first, id));
          index =
              new StripeWriter(run.chunks())
                  .protect(new BackupIndex(CLUSTER, copied), run.earlier(), run.chunks());
          if (id < 3) {
            run.savePending(index);
          } else {
            run.complete(index);
          }
        }
        downloadedBytes += run.report(0, false).cost().own().downloadedBytes();
      }
      if (first == 3 || first == 4) {
        assertThat(downloadedBytes).isLessThan(Repository.contentOf(index).length / 3);
      }
      node = "node1";
      try (RepositoryRun next = begin()) {
        assertThat(next.earlier()).containsExactly(index);
      }
    }
    store.unreadable.clear();
    assertIntact();
  }

  @Test
  void theSamplesFindAnyLostObjectWithinSixteenRuns() throws IOException {
    for (int object : List.of(0, CHUNKS / 2, CHUNKS - 1)) {
      store.objects.remove(store.names("chunks/").get(object));
      List<String> damage = new ArrayList<>();
      for (int run = 0; run < 16; run++) {
        damage.add(backUp(0).damage());
      }
      assertThat(damage).filteredOn(text -> text.contains("1 of the objects")).hasSize(1);
      assertIntact();
    }
  }

  @Test
  void aLargeLossIsRepairedByTheNextRun() throws IOException {
    List<String> names = store.names("chunks/");
    IntStream.range(0, CHUNKS / 20).forEach(i -> store.objects.remove(names.get(20 * i)));
    assertThat(backUp(0).damage()).contains("80 of the objects", "intact again");
  }

  @Test
  void aRescanFindsEveryLoss() throws IOException {
    store.objects.remove(store.names("chunks/").get(CHUNKS - 1));
    Ownership.requireListing(repository, OWNER);
    assertThat(backUp(0).damage()).contains("1 of the objects");
  }

  @Test
  void aCopyOfTheStoreIsListed() throws IOException {
    store.objects.remove(store.names("chunks/").get(CHUNKS - 1));
    store.location = "elsewhere";
    assertThat(backUp(0).damage()).contains("1 of the objects");
  }

  @Test
  void anOldCatalogIsNotTrusted() throws IOException {
    try (RepositoryRun failed = begin()) {
      copy(failed, 1);
    }
    byte[] old = store.objects.get("catalog");
    Map<String, byte[]> indexes = Map.copyOf(store.objects.tailMap("indexes/"));
    backUp(0);
    store.objects.putAll(indexes);
    store.objects.put("catalog", old);
    backUp(1);
    assertIntact();
  }

  @Test
  void aRunThatMissesAnObjectCompletesNoBackup() throws IOException {
    RepositoryRun run = begin();
    try (run) {
      BackupIndex index = copy(run, 0);
      StoredFile.Chunk chunk = index.chunks().findFirst().orElseThrow();
      store.names(repository.key().nameOf(chunk).stem()).forEach(store.objects::remove);
      assertThatThrownBy(() -> run.chunks().read(chunk, "file")).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> run.complete(index)).hasMessageContaining("lost or altered");
    }
    assertThat(backUp(0).damage()).contains("intact again");
  }

  @Test
  void theRecordIsNeverNeeded() throws IOException {
    for (int object = 0; object < 2; object++) {
      node = "other" + object;
      backUp(0);
      node = "first";
      backUp(0);
      node = "other" + object;
      BackupCatalog.Listing listing = new StoredCatalog(repository).require().listing().get();
      store.objects.get((object == 0 ? listing.base() : listing.changes()).toString())[25] ^= 1;
      assertIntact();
      assertThat(backUp(0).damage()).isEmpty();
    }
  }

  @Test
  void uploadsSurviveAFailureAndACrash() throws IOException {
    try (RepositoryRun failed = begin()) {
      copy(failed, 100);
    }
    store.listed = 0;
    RepositoryRun crashed = begin();
    assertThat(store.listed).as("listed after a failure").isLessThan(CHUNKS / 8);
    crashed.savePending(copy(crashed, 200));
    List<String> uploaded = store.names("chunks/");

    backUp(200);
    assertThat(store.names("chunks/")).hasSize(CHUNKS).isSubsetOf(uploaded);
    crashed.close();
    assertIntact();
  }

  @Test
  void aListingThatEndsEarlyIsAnError() throws IOException {
    Ownership.requireListing(repository, OWNER);
    store.listsBelow = "chunks/80";
    assertThatThrownBy(() -> backUp(0)).hasMessageContaining("the listing is incomplete");
    assertThatThrownBy(this::assertIntact).hasMessageContaining("the listing is incomplete");
  }

  @Test
  void theMonthCountsEveryRunAndThenStartsAgain() throws IOException {
    monthlyBytes = 3_000;
    BackupCost first = backUp(0).cost();
    BackupCost second = backUp(0).cost();
    assertThat(first.month().requests()).isGreaterThan(CHUNKS);
    assertThat(second.month().requests())
        .isEqualTo(first.month().requests() + second.own().requests());
    assertThat(second.month().checkedBytes()).isBetween(2_900L, 3_000L);

    nowMs += 31 * 24 * HOUR_MS;
    BackupCost next = backUp(0).cost();
    assertThat(next.month().requests()).isEqualTo(next.own().requests());
    assertThat(next.own().checkedBytes()).isBetween(2_900L, 3_000L);
  }

  private RepositoryRun begin() throws IOException {
    nowMs += HOUR_MS;
    return new RepositoryRun(
        repository,
        new RepositoryRun.Terms(
            OWNER,
            0,
            0,
            BackupRetention.parse("1"),
            new RegularCheck(Duration.ofHours(1), Duration.ofDays(30), monthlyBytes),
            folder.resolve(node),
            Optional.empty()),
        nowMs);
  }

  private BackupIndex copy(RepositoryRun run, int first) throws IOException {
    return new BackupIndex(CLUSTER, List.of(copy(run, first, 1)));
  }

  private NodeBackup copy(RepositoryRun run, int first, int dataNode) throws IOException {
    NavigableMap<String, StoredFile> files = new TreeMap<>();
    for (int number = first; number < first + CHUNKS; number++) {
      byte[] content = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
      files.put("conf/" + number, new StoredFile(number, List.of(run.chunks().add(content))));
    }
    return new NodeBackup(NodeBackup.NO_NODE, dataNode, nowMs, Map.of(), Map.of(), files);
  }

  private BackupReport backUp(int first) throws IOException {
    RepositoryRun run = begin();
    try (run) {
      run.complete(copy(run, first));
    }
    return run.report(0, false);
  }

  private void assertIntact() throws IOException {
    var output = new ByteArrayOutputStream();
    try (var reader = new RepositoryReader(repository)) {
      BackupCheck.run(
          reader, /* quick= */ false, new PrintStream(output, true, StandardCharsets.UTF_8));
    }
    assertThat(output.toString(StandardCharsets.UTF_8)).contains("intact");
  }
}
