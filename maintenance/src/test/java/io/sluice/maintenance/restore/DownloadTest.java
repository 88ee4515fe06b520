package io.sluice.maintenance.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.maintenance.store.BackupDirectory;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.LocalChunks;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.StoredFile.Chunk;
import io.sluice.maintenance.store.Stripe;
import io.sluice.maintenance.store.StripeWriter;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter.Column;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DownloadTest {
  private static final UUID CLUSTER = new UUID(1, 2);
  private static final PrintStream SILENT =
      new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);

  @TempDir Path folder;
  private BackupDirectory backups;
  private final Map<String, LocalChunks.Place> files = new TreeMap<>();
  private final Map<String, byte[]> contents = new TreeMap<>();
  private final Queue<Chunk> requested = new ConcurrentLinkedQueue<>();
  private final List<DamagedBackupException> rebuilt = new ArrayList<>();
  private final Set<Chunk> damaged = new HashSet<>();
  private int requestsMax = Integer.MAX_VALUE;

  @BeforeEach
  void open() throws IOException {
    backups = BackupDirectory.forWriting(folder.resolve("backups"), CLUSTER);
  }

  @AfterEach
  void close() throws IOException {
    backups.close();
  }

  @Test
  void aSecondRunDownloadsOnlyWhatIsMissingOrWrong() throws IOException {
    for (int i = 0; i < 10; i++) {
      add("file" + i, random(i, 1_000), 100);
    }
    requestsMax = 80;
    assertThatThrownBy(() -> run(List.of())).hasMessage("interrupted");
    Files.write(files.get("file0").path(), new byte[50], StandardOpenOption.WRITE);
    Files.write(files.get("file1").path(), new byte[50], StandardOpenOption.APPEND);
    requested.clear();
    requestsMax = Integer.MAX_VALUE;

    assertThat(run(List.of())).isEmpty();

    assertThat(requested).hasSize(21);
    assertRestored();
  }

  @Test
  void aDamagedChunkCostsOneFurtherDownload() throws IOException {
    List<Chunk> chunks = add("file", random(1, 1_000), 100);
    List<Stripe> stripes = stripes();
    damaged.add(chunks.get(3));

    assertThat(run(stripes)).isEmpty();

    assertThat(requested).hasSize(11);
    assertThat(rebuilt).hasSize(1);
    assertRestored();
  }

  @Test
  void twoDamagedChunksOfAStripeLeaveHoles() throws IOException {
    List<Chunk> chunks = add("file", random(1, 1_000), 100);
    List<Stripe> stripes = stripes();
    damaged.addAll(chunks.subList(3, 5));

    assertThat(run(stripes)).extracting(Download.Hole::offset).containsExactly(300L, 400L);

    Arrays.fill(contents.get("file"), 300, 500, (byte) 0xFF);
    assertRestored();
  }

  @Test
  void aHoleAtTheBeginningOfATsFileCostsOnlyItsOwnSeries() throws IOException {
    List<String> devices = List.of("root.x.a", "root.x.b");
    long[] times = LongStream.range(0, 100_000).toArray();
    var points =
        new PointBatch(
            TSDataType.INT64, times, new Random(1).longs(times.length).toArray(), times.length);
    List<Column> columns = List.of(new Column(Writes.spec("s", TSDataType.INT64), points));
    Path original = folder.resolve("original");
    new TsFileSealer(SealOptions.DEFAULT)
        .write(
            original,
            devices.stream().map(name -> new DevicePoints(name, false, columns)).iterator());
    List<Chunk> chunks = add("file", Files.readAllBytes(original), 64 << 10);
    var sealed =
        new SealedFile(
            0,
            1,
            files.get("file").path(),
            Files.size(original),
            DurableFiles.crc32c(original),
            new TimeRange(0, times.length - 1),
            SealedFile.UNKNOWN);
    damaged.add(chunks.get(0));
    var lost = new LostPoints(TimePrecision.MILLISECOND);

    lost.examine(sealed, imageWith(devices), run(List.of()));

    lost.report(folder.resolve("lost"), SILENT);
    assertThat(folder.resolve("lost"))
        .content()
        .matches("root.x.a.s: [0-9,]+ points from 1970-01-01T00:00:00Z to \\S+\n");
  }

  private RegionImage imageWith(List<String> devices) throws IOException {
    Path region = folder.resolve("region");
    RegionStore.create(region, new ManifestIdentity(CLUSTER, CLUSTER, "root.x"));
    try (RegionStore store =
        RegionStore.open(
            region,
            CLUSTER,
            CLUSTER,
            new TsFileSealer(SealOptions.DEFAULT),
            new MemoryBudget(1 << 30),
            MissingFiles.NOWHERE)) {
      for (String device : devices) {
        store.apply(1, 1L + devices.indexOf(device), Writes.row(device, "s", 1, 1), null);
      }
      return store.image();
    }
  }

  private void assertRestored() {
    contents.forEach(
        (name, content) -> assertThat(files.get(name).path()).hasBinaryContent(content));
  }

  private static byte[] random(int seed, int bytes) {
    byte[] content = new byte[bytes];
    new Random(seed).nextBytes(content);
    return content;
  }

  private List<Chunk> add(String name, byte[] content, int chunkBytes) throws IOException {
    List<Chunk> chunks = new ArrayList<>();
    for (int at = 0; at < content.length; at += chunkBytes) {
      chunks.add(
          backups
              .chunks()
              .add(Arrays.copyOfRange(content, at, Math.min(at + chunkBytes, content.length))));
    }
    contents.put(name, content);
    files.put(name, new LocalChunks.Place(folder.resolve(name), new StoredFile(0, chunks)));
    return chunks;
  }

  private List<Stripe> stripes() throws IOException {
    var node =
        new NodeBackup(
            0,
            1,
            0,
            Map.of(),
            Map.of(),
            new TreeMap<>(Map.of("file", files.get("file").content())));
    return new StripeWriter(backups.chunks())
        .protect(new BackupIndex(CLUSTER, List.of(node)), List.of(), backups.chunks())
        .stripes();
  }

  private List<Download.Hole> run(List<Stripe> stripes) throws IOException {
    var download = new Download(this::read, stripes, files);
    return download.run(new RestoreProgress(download.totalBytes(), SILENT), rebuilt::add);
  }

  private synchronized byte[] read(Chunk chunk, String name) throws IOException {
    if (requested.size() == requestsMax) {
      throw new IOException("interrupted");
    }
    requested.add(chunk);
    if (damaged.contains(chunk)) {
      throw new DamagedBackupException("lost");
    }
    return backups.chunks().read(chunk, name);
  }
}
