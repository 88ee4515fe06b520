package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.inMemory;
import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.raft.log.Segment;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Unavailable;
import io.sluice.storage.region.DurableRanges;
import io.sluice.storage.region.NoPeers;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flushes that fail, and folders a crash has left half removed. */
@Tag("replicas")
class RegionTroubleTest {
  private static final UUID CLUSTER = new UUID(1, 2);
  private static final String DEVICE = "root.x.d1";
  private static final int PATIENCE_S = 60;

  @TempDir Path folder;
  private final UUID id = UUID.randomUUID();
  private final AtomicInteger failures = new AtomicInteger();
  private final SealedFileWriter sealer = new TsFileSealer(SealOptions.DEFAULT);
  private RegionHost host;

  @AfterEach
  void stop() {
    if (host != null) {
      host.close();
    }
  }

  private RegionHost open(SealedFileWriter writer) throws IOException {
    return RegionHost.open(
        new RegionHostOptions(CLUSTER, 1, folder, "127.0.0.1", 0, RegionOptions.DEFAULT),
        writer,
        new NoPeers());
  }

  private LocalRegion create() throws Exception {
    return host.create(id, "root.x", List.of(new RegionMember(1, "127.0.0.1", 1)));
  }

  private Path regionFolder() {
    return folder.resolve("regions").resolve(id.toString());
  }

  @Test
  void aFlushThatFailsByAFaultOfTheLibraryIsTriedAgain() throws Exception {
    host =
        open(
            (target, devices) -> {
              int tries = failures.incrementAndGet();
              if (tries == 1) {
                throw new IllegalStateException("a fault");
              } else if (tries == 2) {
                throw new InternalError("a lack of direct memory");
              }
              return sealer.write(target, devices);
            });
    LocalRegion region = create();
    region.propose(row(DEVICE, "s", 5, 50)).get();
    assertThat(region.flush().get(PATIENCE_S, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
    assertThat(failures).hasValue(3);
  }

  @Test
  void aReplayThatWaitsForAFailedFlushGoesOnOnceTheFlushSucceeds() throws Exception {
    host =
        open(
            (target, devices) -> {
              throw new IOException("the disk is full");
            });
    LocalRegion region = create();
    for (int i = 0; i < 4; i++) {
      region.propose(row(DEVICE, "s", i, i)).get();
      region.flush();
    }
    host.close();
    // More than replaying the eight entries tries.
    SealedFileWriter later =
        (target, devices) -> {
          if (failures.incrementAndGet() <= 11) {
            throw new IOException("the disk is still full");
          }
          return sealer.write(target, devices);
        };
    host =
        CompletableFuture.supplyAsync(
                () -> {
                  try {
                    return open(later);
                  } catch (IOException e) {
                    throw new IllegalStateException(e);
                  }
                })
            .get(PATIENCE_S, TimeUnit.SECONDS);
    LocalRegion again = host.find(id).orElseThrow();
    assertThat(again.flush().get(PATIENCE_S, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
    assertThat(DurableRanges.firstAfter(again, 0)).isPresent();
    try (RegionView view = again.view()) {
      assertThat(view.files()).hasSize(4);
      assertThat(inMemory(view, DEVICE, "s")).isEmpty();
    }
  }

  @Test
  void whatARemovalLeavesBehindStaysMarkedToTheLast() throws Exception {
    Path half = Files.createDirectories(folder.resolve("half"));
    Files.createDirectories(half.resolve("staging"));
    Files.createFile(half.resolve("manifest-3"));
    Files.createFile(half.resolve("unfinished"));
    Files.createDirectories(half.resolve("zzz"));
    assertThat(ReplicaFolders.removalOrder(half))
        .hasSize(4)
        .last()
        .isEqualTo(half.resolve("unfinished"));
    host = open(sealer);
    create();
    host.delete(id);
    assertThat(regionFolder()).doesNotExist();
  }

  @Test
  void aLogWhoseManifestIsGoneIsNotRemoved() throws Exception {
    host = open(sealer);
    create().propose(row(DEVICE, "s", 5, 50)).get();
    host.close();
    Files.delete(regionFolder().resolve("manifest-1"));
    host = open(sealer);
    assertThat(host.failed().get(id)).contains("no manifest");
    assertThat(folder.resolve("raft").resolve(id.toString())).isDirectory();
  }

  @Test
  void aLogThatCannotBeWrittenRefusesItsWritersInsteadOfKeepingThem() throws Exception {
    host = open(sealer);
    LocalRegion region = create();
    Path log = folder.resolve("raft").resolve(id.toString());
    // The next log file cannot be made: as good as a disk that is full.
    Files.move(log.resolve("current"), log.resolve("gone"));
    List<CompletableFuture<ApplyResult>> answers = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      answers.add(region.propose(tablet(DEVICE, i * 10_000L, 10_000, 12)));
    }
    for (CompletableFuture<ApplyResult> answer : answers) {
      answer.get(PATIENCE_S, TimeUnit.SECONDS);
    }
    assertThat(answers.get(9).get()).isInstanceOf(Unavailable.class);
    await().atMost(Duration.ofSeconds(PATIENCE_S)).until(() -> !region.leads());
    // It leads no more before its server has ended.
    await().atMost(Duration.ofSeconds(PATIENCE_S)).until(() -> !region.state().running());
    // The write that failed may have left a part of an entry.
    Path open = log.resolve("gone").resolve(openSegment(log.resolve("gone")));
    byte[] written = Files.readAllBytes(open);
    int end = written.length;
    while (written[end - 1] == 0) {
      end--;
    }
    byte[] torn = Arrays.copyOf(Arrays.copyOf(written, end), end + 600);
    torn[end] = 90;
    torn[end + 1] = 8;
    Files.write(open, torn);
    Files.move(log.resolve("gone"), log.resolve("current"));
    // Started again by itself, as often as it takes.
    await()
        .atMost(Duration.ofSeconds(15))
        .until(() -> host.find(id).filter(LocalRegion::leads).isPresent());
    LocalRegion reopened = host.find(id).orElseThrow();
    assertThat(reopened.propose(row(DEVICE, "s", 5, 50)).get()).isInstanceOf(Applied.class);
    assertThat(reopened.state().running()).isTrue();
  }

  @Test
  void whoWaitsForAnEntryIsAnsweredWhenTheLogFails() throws Exception {
    host =
        open(
            (target, devices) -> {
              throw new IOException("the disk is full");
            });
    LocalRegion region = create();
    for (int i = 0; i < 4; i++) {
      region.propose(row(DEVICE, "s", i, i)).get();
      region.flush();
    }
    // Applying waits for the flusher, so this entry has no answer; no more has one of a failed log.
    CompletableFuture<ApplyResult> waiting = region.propose(row(DEVICE, "s", 9, 9));
    ((ReplicatedLog) ((RegionReplica) region).log())
        .failed("its log cannot be written", new IOException("Input/output error"));
    assertThat(waiting).succeedsWithin(Duration.ofSeconds(10));
    assertThat(region.leads()).isFalse();
    assertThat(region.propose(row(DEVICE, "s", 9, 9)).get(PATIENCE_S, TimeUnit.SECONDS))
        .isInstanceOf(Unavailable.class);
  }

  @Test
  void aLogThatEndsBeforeItsManifestHasFailed() throws Exception {
    host = open(sealer);
    LocalRegion region = create();
    region.propose(row(DEVICE, "s", 1, 1)).get();
    host.close();
    host = null;
    Path log = folder.resolve("raft").resolve(id.toString());
    Path backup = folder.resolve("backup");
    copyTree(log, backup);
    host = open(sealer);
    region = host.find(id).orElseThrow();
    region.propose(row(DEVICE, "s", 2, 2)).get();
    region.flush().get(PATIENCE_S, TimeUnit.SECONDS);
    host.close();
    host = null;
    DurableFiles.deleteTree(log);
    copyTree(backup, log);
    host = open(sealer);
    assertThat(host.failed().get(id)).contains("ends at");
  }

  @Test
  void onlyAHalfWrittenLastLogEntryIsDiscarded() throws Exception {
    host = open(sealer);
    LocalRegion region = create();
    region.propose(row(DEVICE, "s", 1, 10)).get();
    region.propose(row(DEVICE, "s", 2, 20)).get();
    host.close();
    host = null;
    Path log = openSegment();
    byte[] bytes = Files.readAllBytes(log);
    byte[] torn = bytes.clone();
    Arrays.fill(torn, bytes.length - 8, bytes.length, (byte) 0);
    Files.write(log, torn);
    host = open(sealer);
    try (RegionView view = host.find(id).orElseThrow().view()) {
      assertThat(inMemory(view, DEVICE, "s")).containsOnlyKeys(1L);
    }
    host.close();
    host = null;
    byte[] corrupt = bytes.clone();
    corrupt[40] ^= 1;
    Files.write(openSegment(), corrupt);
    host = open(sealer);
    assertThat(host.failed().get(id)).contains(openSegment().toString(), "at offset 8");
  }

  @Test
  void aBrokenLastLogEntryIsNotNeededOnceItIsDurable() throws Exception {
    host = open(sealer);
    LocalRegion region = create();
    region.propose(row(DEVICE, "s", 1, 10)).get();
    region.flush().get(PATIENCE_S, TimeUnit.SECONDS);
    host.close();
    host = null;
    Path log = openSegment();
    byte[] bytes = Files.readAllBytes(log);
    bytes[bytes.length - 1] ^= 1;
    Files.write(log, bytes);
    for (long time = 2; time <= 3; time++) {
      host = open(sealer);
      region = host.find(id).orElseThrow();
      assertThat(region.propose(row(DEVICE, "s", time, 20)).get()).isInstanceOf(Applied.class);
      host.close();
    }
    host = open(sealer);
    try (RegionView view = host.find(id).orElseThrow().view()) {
      assertThat(view.files()).hasSize(1);
      assertThat(inMemory(view, DEVICE, "s")).containsOnlyKeys(2L, 3L);
    }
  }

  private Path openSegment() throws IOException {
    return Segment.of(folder.resolve("raft").resolve(id.toString())).get(0).file();
  }

  private static Path openSegment(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files
          .map(Path::getFileName)
          .filter(name -> name.toString().startsWith("log_inprogress"))
          .max(Path::compareTo)
          .orElseThrow();
    }
  }

  private static void copyTree(Path from, Path to) throws IOException {
    try (var paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }
}
