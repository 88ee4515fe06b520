package io.sluice.confignode.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.FreePorts;
import io.sluice.common.net.NodeTls;
import io.sluice.common.raft.StalledFollower;
import io.sluice.common.raft.log.CorruptLogException;
import io.sluice.common.raft.log.Segment;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.PipeSinkCommand;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.PipeSink;
import io.sluice.confignode.format.Proposal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What keeps decisions from interleaving wrongly, at the log itself. */
@Tag("cluster")
class MetadataGroupTest {
  private static final UUID CLUSTER = new UUID(1, 2);

  @TempDir Path folder;

  private static final MetadataGroup.LeadershipListener NOBODY =
      new MetadataGroup.LeadershipListener() {
        @Override
        public void leads(long term) {
          // The test asks the group.
        }

        @Override
        public void ceased() {
          // The test asks the group.
        }
      };

  private static HostPort freeAddress() throws IOException {
    return new HostPort("127.0.0.1", FreePorts.reserve());
  }

  private MetadataGroup member(int id, String directory, HostPort address) throws IOException {
    RaftOptions options =
        new RaftOptions(
            folder.resolve(directory),
            address.host(),
            address.port(),
            300,
            600,
            1_000,
            1 << 20,
            NodeTls.OFF);
    MetadataGroup group = new MetadataGroup(options, CLUSTER, id, id == 0, NOBODY);
    group.start();
    return group;
  }

  private MetadataGroup started() throws IOException {
    MetadataGroup group = member(0, "raft", freeAddress());
    await().until(() -> group.leadingTerm().isPresent());
    return group;
  }

  private static Proposal sink(String name, long term, long revision) {
    return new Proposal(
        UUID.randomUUID(),
        term,
        revision,
        List.of(new MetadataRecord.PipeSinkSet(new PipeSink(name, "IoTDB", "h", 1, 0))));
  }

  @Test
  void aProposalTakesEffectOnItsRevisionAndInItsTermOnly() throws Exception {
    try (MetadataGroup group = started()) {
      long term = group.leadingTerm().getAsLong();
      long revision = group.image().revision();
      assertThat(group.proposals().propose(sink("a", term, revision), 5_000))
          .isEqualTo(MetadataProposals.Outcome.TOOK_EFFECT);
      assertThat(group.proposals().propose(sink("late", term, revision), 5_000))
          .isEqualTo(MetadataProposals.Outcome.PASSED_OVER);
      assertThat(group.proposals().propose(sink("early", term, revision + 2), 5_000))
          .isEqualTo(MetadataProposals.Outcome.PASSED_OVER);
      assertThat(group.proposals().propose(sink("deposed", term - 1, revision + 1), 5_000))
          .isIn(MetadataProposals.Outcome.LOST, MetadataProposals.Outcome.PASSED_OVER);
      assertThat(group.image().pipes().sinks()).containsOnlyKeys("a");
      assertThat(group.image().revision()).isEqualTo(revision + 1);
    }
    try (MetadataGroup again = started()) {
      assertThat(again.image().pipes().sinks()).containsOnlyKeys("a");
      assertThat(again.leadingTerm().getAsLong()).isGreaterThan(1);
    }
  }

  /** This happens to a deposed leader, which catches up while it confirms its image. */
  @Test
  void aRefusalIsDecidedAgainIfTheImageWasOutdated() throws Exception {
    try (MetadataGroup group = started();
        Decider other = new Decider(group, WallClock.SYSTEM, 5_000)) {
      other.start();
      // A decider reads the clock after it has taken the image.
      WallClock createsSink =
          () -> {
            if (group.image().pipes().sinks().isEmpty()) {
              other.submit(new PipeSinkCommand.CreatePipeSink("a", "IoTDB", "h", 1)).join();
            }
            return 0;
          };
      try (Decider decider = new Decider(group, createsSink, 5_000)) {
        decider.start();
        Decider.Decided dropped = decider.submit(new PipeSinkCommand.DropPipeSink("a")).get();
        assertThat(dropped.image().pipes().sinks()).isEmpty();
      }
    }
  }

  @Test
  void aMemberThatFailedIsStartedAgainFromItsLog() throws Exception {
    try (MetadataGroup group = started()) {
      long term = group.leadingTerm().getAsLong();
      assertThat(group.proposals().propose(sink("a", term, 0), 5_000))
          .isEqualTo(MetadataProposals.Outcome.TOOK_EFFECT);
      group.division().close();
      await().until(() -> group.leadingTerm().orElse(0) > term);
      assertThat(group.proposals().propose(sink("b", group.leadingTerm().getAsLong(), 1), 5_000))
          .isEqualTo(MetadataProposals.Outcome.TOOK_EFFECT);
      assertThat(group.image().pipes().sinks()).containsOnlyKeys("a", "b");
    }
  }

  @Test
  void itOpensAfterAFullDiskHasEmptiedTheFileOfItsVote() throws Exception {
    long term;
    try (MetadataGroup group = started()) {
      term = group.leadingTerm().getAsLong();
    }
    Path log = Segment.folder(folder.resolve("raft").resolve(CLUSTER.toString()));
    Files.write(log.resolve("raft-meta"), new byte[0]);

    try (MetadataGroup again = started()) {
      assertThat(again.leadingTerm().getAsLong()).isGreaterThan(term);
    }
  }

  @Test
  void onlyAHalfWrittenLastLogEntryIsDiscarded() throws Exception {
    try (MetadataGroup group = started()) {
      assertThat(group.proposals().propose(sink("a", group.leadingTerm().getAsLong(), 0), 5_000))
          .isEqualTo(MetadataProposals.Outcome.TOOK_EFFECT);
    }
    Path log = Segment.of(folder.resolve("raft").resolve(CLUSTER.toString())).get(0).file();
    byte[] bytes = Files.readAllBytes(log);
    byte[] corrupt = bytes.clone();
    corrupt[30] ^= 1;
    Files.write(log, corrupt);
    assertThatThrownBy(this::started)
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContainingAll(log.toString(), "at offset 8");
    byte[] torn = bytes.clone();
    Arrays.fill(torn, bytes.length - 8, bytes.length, (byte) 0);
    Files.write(log, torn);
    try (MetadataGroup again = started()) {
      assertThat(again.image().pipes().sinks()).containsOnlyKeys("a");
    }
  }

  @Test
  @Tag("essential")
  void aNodeThatAlreadyHasTheWholeLogBecomesAMember() throws Exception {
    try (MetadataGroup leader = started()) {
      joinAfterAStalledAttempt(leader, freeAddress());
    }
  }

  private void joinAfterAStalledAttempt(MetadataGroup leader, HostPort address) throws Exception {
    try (MetadataGroup other = member(1, "other", address)) {
      Map<Integer, HostPort> both = Map.of(0, leader.members().voting().get(0), 1, address);
      StalledFollower.repeatUntil(
          "confignode-1",
          () ->
              assertThatThrownBy(() -> leader.members().change(both, 30_000))
                  .isInstanceOf(IOException.class),
          () -> other.division().getRaftLog().getLastCommittedIndex() >= 0);

      await()
          .atMost(Duration.ofSeconds(60))
          .ignoreExceptions()
          .until(
              () -> {
                leader.members().change(both, 1_000);
                return other.members().votes();
              });
      assertThat(leader.image().revision()).isZero();
    }
  }
}
