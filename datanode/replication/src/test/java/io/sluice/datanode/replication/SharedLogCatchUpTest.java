package io.sluice.datanode.replication;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.raft.log.LogEntries;
import io.sluice.common.raft.log.Segment;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members of a shared log that return or leave while the log has no replica to spare. */
@Tag("replicas")
class SharedLogCatchUpTest extends SharedLogFixture {

  @Test
  void aMemberWhoseLogEndsJustBeforeTheLeadersCatchesUp() throws Exception {
    start(HostNode.small(0), 3);
    List<UUID> regions = begin(1);
    write(regions, 0, 10);
    assertHold(regions, 10);
    // A new term begins a new file, and the new leader does not know what node 3 has.
    groups.handOverLog(log, 1);
    groups.awaitEqual(regions.get(0));
    for (int node = 1; node <= 3; node++) {
      cluster.node(node).stop();
    }
    long last = lastIndex(3);
    cluster.startNode(1);
    cluster.startNode(2);
    write(regions, 10, 20);
    groups.apply(regions.get(0), LocalRegion::flush);
    write(regions, 20, 21);
    for (int node : List.of(1, 2)) {
      await()
          .atMost(RegionGroups.PATIENCE)
          .until(() -> Segment.of(raft(node)).get(0).first() > last);
    }

    cluster.startNode(3);

    assertHold(regions, 21);
  }

  private long lastIndex(int node) throws IOException {
    AtomicLong last = new AtomicLong();
    LogEntries.forEach(raft(node), (term, index, proto) -> last.set(index));
    return last.get();
  }

  @Test
  void aRemovalThatIsNotCommittedIsNotReportedAsDone() throws Exception {
    start(HostNode.small(0), 2);
    int leader = groups.awaitLogLeader(log);
    RegionHost host = cluster.node(leader).host;
    cluster.node(3 - leader).stop();
    var first =
        new FutureTask<>(
            () -> assertThatThrownBy(() -> host.changeMembers(log, groups.members(leader))));
    new Thread(first).start();
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(RegionGroups.PATIENCE)
        .until(() -> first.isDone() || host.logs().get(0).members().size() == 1);

    assertThatThrownBy(() -> host.changeMembers(log, groups.members(leader)))
        .isInstanceOf(StatusException.class);
  }
}
