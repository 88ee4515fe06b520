package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.inMemory;
import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FlippedBit;
import io.sluice.common.status.StatusException;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.LocalRegion;
import io.sluice.storage.region.RegionView;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replicas that cannot be opened: what goes on without them, and how they are made anew. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
class FailedReplicaTest {
  private static final String DEVICE = "root.x.d1";

  @TempDir Path folder;
  private final UUID id = UUID.randomUUID();
  private Replicas nodes;

  @BeforeEach
  void start() {
    nodes = new Replicas(folder, Replicas.small(64 << 20));
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private void write(UUID region, long time) throws Exception {
    nodes.apply(region, leader -> leader.propose(row(DEVICE, "s", time, time)));
  }

  private void assertHolds(int node, UUID region, Long... times) {
    nodes.awaitEqual(region);
    try (RegionView view = nodes.region(node, region).view()) {
      assertThat(inMemory(view, DEVICE, "s")).containsOnlyKeys(times);
    }
  }

  private Path log(int node) throws Exception {
    Path current = nodes.folder(node).resolve("raft").resolve(id.toString()).resolve("current");
    try (var files = Files.list(current)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("log_"))
          .min(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  private Path regionFolder(int node) {
    return nodes.folder(node).resolve("regions").resolve(id.toString());
  }

  @Test
  void theOthersServeBesideOneWhoseLogIsCorrupt() throws Exception {
    nodes.start(1);
    UUID healthy = UUID.randomUUID();
    nodes.create(id, 1);
    nodes.create(healthy, 1);
    for (long time = 1; time <= 3; time++) {
      write(id, time);
      write(healthy, time);
    }
    nodes.stop(1);
    Path log = log(1);
    FlippedBit.at(log, 60);
    byte[] corrupt = Files.readAllBytes(log);

    RegionHost host = nodes.start(1);

    assertThat(host.failed()).containsOnlyKeys(id);
    assertThat(host.failed().get(id)).contains(log.getParent().getParent().toString());
    assertHolds(1, healthy, 1L, 2L, 3L);
    assertThatThrownBy(() -> nodes.create(id, 1))
        .as("the only copy is not replaced by an empty one")
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("has failed");
    assertThat(log).as("kept as it is").hasBinaryContent(corrupt);
  }

  @Test
  void oneOfThreeIsTakenInAnewAndGivenEverything() throws Exception {
    for (int node = 1; node <= 3; node++) {
      nodes.start(node);
    }
    nodes.create(id, 1, 2, 3);
    write(id, 1);
    nodes.awaitEqual(id);
    nodes.stop(3);
    DurableFiles.deleteTree(regionFolder(3));
    write(id, 2);

    RegionHost failed = nodes.start(3);
    assertThat(failed.failed().get(id)).contains("has no folder in");
    assertThatThrownBy(() -> failed.create(id, "root.x", nodes.members(1, 2, 3)))
        .as("it has forgotten its votes and entries")
        .isInstanceOf(StatusException.class);

    int leader = nodes.awaitLeader(id);
    nodes.host(leader).changeMembers(id, nodes.members(1, 2));
    failed.join(id, "root.x");
    assertThat(failed.failed()).isEmpty();
    assertThat(failed.catchingUp(id)).isPresent();
    assertThat(nodes.folder(3).resolve("replaced").resolve(id.toString())).isNotEmptyDirectory();
    nodes.host(nodes.awaitLeader(id)).changeMembers(id, nodes.members(1, 2, 3));

    await().atMost(Replicas.PATIENCE).until(() -> failed.catchingUp(id).isEmpty());
    assertHolds(3, id, 1L, 2L);
    await()
        .atMost(Replicas.PATIENCE)
        .until(() -> !Files.exists(nodes.folder(3).resolve("replaced").resolve(id.toString())));
  }

  @Test
  void oneOfTwoIsMadeAnewAsAMemberSinceTheOtherHasEverything() throws Exception {
    nodes.start(1);
    nodes.start(2);
    nodes.create(id, 1, 2);
    write(id, 1);
    nodes.handOver(id, 2); // so that the other must be elected
    nodes.stop(2);
    Files.delete(regionFolder(2).resolve("manifest-1"));

    RegionHost failed = nodes.start(2);
    assertThat(failed.failed().get(id)).contains("no manifest");
    LocalRegion again = failed.create(id, "root.x", nodes.members(1, 2));

    write(id, 2);
    await().atMost(Replicas.PATIENCE).until(() -> failed.catchingUp(id).isEmpty());
    assertHolds(2, id, 1L, 2L);
    assertThat(nodes.region(1, id).state().members()).hasSize(2);
    assertThat(again.state().running()).isTrue();
    assertThat(nodes.leading(id).readBarrier().get()).isInstanceOf(Applied.class);
  }
}
