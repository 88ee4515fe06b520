package io.sluice.datanode.pipe.outgoing;

import static io.sluice.datanode.pipe.outgoing.PropertyCluster.DEVICE;
import static io.sluice.datanode.pipe.outgoing.PropertyCluster.series;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a sender exports of tags, attributes and aliases, and what a receiver makes of it. */
class PropertyReplicationTest {
  private final PropertyCluster edge = new PropertyCluster();
  private final PropertyCluster cloud = new PropertyCluster();

  private static LogEntry deletion(String name) {
    return new LogEntry.DeleteSeries(List.of(PathPattern.parse(DEVICE + "." + name)));
  }

  private AppliedPosition edgePosition() {
    return new AppliedPosition(
        1, edge.image.epochs().numberAt(edge.image.index()), edge.image.index());
  }

  private void deleteAtBothEnds(String name) {
    edge.apply(deletion(name));
    var deleted =
        new Deletion(TimeRange.ALL, true, List.of(new Deletion.Device(DEVICE, List.of(name))));
    // The position after a deletion names that deletion as its cutBy.
    AppliedPosition end = edgePosition();
    var position = new AppliedPosition(end.pipeNumber(), end.epoch(), end.index(), end.index());
    cloud.apply(new LogEntry.LoadDeletion(edge.source, null, position, deleted));
  }

  private void sendPoints(String name) {
    cloud.apply(
        new LogEntry.LoadFile(
            edge.source, null, edgePosition(), "f", 1, 0, List.of(series(name)), TimeRange.ALL));
  }

  @Test
  void onlyChangedSeriesAreSentAndLargeSchemasGoInBatches() throws IOException {
    for (int i = 0; i < 3_000; i++) {
      edge.create("s" + i, null, Map.of("unit", "celsius"));
    }
    edge.create("plain", null, Map.of());
    edge.apply(new LogEntry.StartPropertyJournal());
    assertThat(edge.batchFor(cloud, Long.MAX_VALUE).orElseThrow().updates()).hasSizeLessThan(3_000);
    assertThat(edge.sendTo(cloud)).hasSize(3_000).doesNotHaveDuplicates();

    edge.alter("s7", new PropertyChange.Rename("unit", "scale"));
    edge.tag("s7", "room", "1");
    edge.drop("s8", "unit");
    edge.newLeader();
    assertThat(edge.sendTo(cloud)).containsExactly("s7", "s8");
    assertThat(cloud.tags("s7")).isEqualTo(Map.of("scale", "celsius", "room", "1"));
    assertThat(cloud.tags("s8")).isEmpty();
  }

  @Test
  void theDeadbandStaysAtEachEnd() throws IOException {
    var lossy = new SeriesProperties(null, Map.of(), Map.of(), Map.of("compdev", "2"));
    var own = new SeriesProperties(null, Map.of(), Map.of(), Map.of("compdev", "5"));
    edge.apply(
        new LogEntry.CreateSeries(
            Stream.of("a", "b", "c").map(name -> series(name).with(lossy)).toList(), false));
    cloud.apply(new LogEntry.CreateSeries(List.of(series("b").with(own)), false));
    edge.tag("a", "k", "v");
    edge.tag("b", "k", "v");

    assertThat(edge.sendTo(cloud)).containsExactly("a", "b");
    assertThat(cloud.properties("a").deadband()).isEmpty();
    assertThat(cloud.properties("b")).isEqualTo(own.with(Map.of("k", "v"), Map.of()));
  }

  @Test
  void valuesSetAtTheReceiverWinEvenIfTheyOnceEqualedTheSenders() throws IOException {
    cloud.create("s", "mine", Map.of("same", "1"));
    edge.create("s", "theirs", Map.of("same", "1", "later", "1", "follows", "1"));
    edge.sendTo(cloud);
    cloud.tag("s", "later", "1");

    edge.drop("s", "same");
    edge.tag("s", "later", "2");
    edge.tag("s", "follows", "2");
    edge.sendTo(cloud);
    assertThat(cloud.tags("s")).isEqualTo(Map.of("same", "1", "later", "1", "follows", "2"));
    assertThat(cloud.properties("s").alias()).isEqualTo("mine");
    assertThat(cloud.warningFor(edge)).isEmpty();

    cloud.drop("s", "later");
    cloud.drop("s", "follows");
    assertThat(cloud.tags("s")).isEqualTo(Map.of("same", "1", "later", "2"));
  }

  @Test
  void aTakenAliasIsSkippedUntilItIsFree() throws IOException {
    cloud.create("other", "temp", Map.of());
    edge.create("s", "temp", Map.of("k", "v"));
    edge.sendTo(cloud);
    assertThat(cloud.tags("s")).containsKey("k");
    assertThat(cloud.properties("s").alias()).isNull();
    assertThat(cloud.warningFor(edge)).contains("the alias temp of root.x.d.s is skipped");

    cloud.apply(deletion("other"));
    assertThat(cloud.properties("s").alias()).isEqualTo("temp");
    assertThat(cloud.warningFor(edge)).isEmpty();
  }

  @Test
  void twoSeriesCanSwapTheirAliases() throws IOException {
    edge.create("s1", "a", Map.of());
    edge.create("s2", "b", Map.of());
    edge.sendTo(cloud);
    edge.alias("s1", "spare");
    edge.alias("s2", "a");
    edge.alias("s1", "b");
    edge.sendTo(cloud);
    assertThat(cloud.properties("s1").alias()).isEqualTo("b");
    assertThat(cloud.properties("s2").alias()).isEqualTo("a");
    assertThat(cloud.warningFor(edge)).isEmpty();
  }

  @Test
  void aReceivedAliasYieldsToPointsOfThatName() throws IOException {
    edge.create("s", "temp", Map.of());
    edge.sendTo(cloud);
    edge.alias("s", "old");
    edge.create("temp", null, Map.of());
    sendPoints("temp");
    assertThat(cloud.properties("s").alias()).isNull();
    edge.sendTo(cloud);
    assertThat(cloud.properties("s").alias()).isEqualTo("old");
  }

  @Test
  void valuesBeyondTheLengthLimitAreSkipped() throws IOException {
    String half = "x".repeat(SeriesProperties.LENGTH_MAX / 2);
    cloud.create("s", null, Map.of("own", half));
    edge.create("s", null, Map.of("big", half, "small", "1"));
    edge.sendTo(cloud);
    assertThat(cloud.tags("s")).containsOnlyKeys("own", "small");
    assertThat(cloud.warningFor(edge)).contains("more than 65536 characters");
  }

  @Test
  void aSeriesThatIsCreatedAgainLosesItsOldTags() throws IOException {
    edge.create("s", "a", Map.of("k", "old"));
    edge.sendTo(cloud);
    edge.apply(deletion("s"));
    edge.sendTo(cloud);
    assertThat(cloud.tags("s")).as("the deletion was not sent").containsKey("k");

    edge.create("s", null, Map.of());
    edge.sendTo(cloud);
    assertThat(cloud.properties("s")).isEqualTo(SeriesProperties.NONE);
  }

  @Test
  void aSeriesOfADatabaseThatIsCreatedAgainLosesItsOldTags() throws IOException {
    edge.create("s", "a", Map.of("k", "old"));
    edge.sendTo(cloud);
    edge.source = new Source(edge.source.clusterId(), UUID.randomUUID());
    sendPoints("s");
    assertThat(cloud.properties("s")).isEqualTo(SeriesProperties.NONE);
  }

  @Test
  void aSeriesThatSurvivesAReplicatedDeletionKeepsOnlyTheReceiversTags() throws IOException {
    cloud.create("s", null, Map.of("own", "1"));
    edge.create("s", null, Map.of("k", "old"));
    edge.sendTo(cloud);
    deleteAtBothEnds("s");
    assertThat(cloud.tags("s")).containsOnlyKeys("own");
  }

  @Test
  void changesWaitForThePointsBeforeThemAndCannotFollowALaterDeletion() throws IOException {
    edge.apply(new LogEntry.StartPropertyJournal());
    edge.create("s", null, Map.of("k", "v"));
    assertThat(edge.batchFor(cloud, edge.image.index() - 1)).isEmpty();

    LogEntry delayed = edge.batchFor(cloud, edge.image.index()).orElseThrow();
    deleteAtBothEnds("s");
    assertThat(cloud.tryApply(delayed)).isInstanceOf(ApplyResult.Refused.class);
    edge.sendTo(cloud);
    assertThat(cloud.image.schema()).isEmpty();
  }

  @Test
  void aDelayedBatchCannotUndoANewerOne() throws IOException {
    edge.apply(new LogEntry.StartPropertyJournal());
    edge.create("s", null, Map.of("k", "old"));
    LogEntry delayed = edge.batchFor(cloud, Long.MAX_VALUE).orElseThrow();
    edge.tag("s", "k", "new");
    edge.sendTo(cloud);
    assertThat(cloud.tryApply(delayed)).isInstanceOf(ApplyResult.Refused.class);
    assertThat(cloud.tags("s")).containsEntry("k", "new");
  }

  @Test
  void aRestoredSenderANewPipeAndARepairSendEverythingAgain() throws IOException {
    edge.create("s", null, Map.of("k", "kept"));
    edge.sendTo(cloud);
    RegionImage backup = edge.image;
    edge.tag("s", "k", "lost");
    edge.sendTo(cloud);

    edge.image = backup;
    edge.newLeader();
    edge.create("t", null, Map.of("k", "v"));
    assertThat(edge.sendTo(cloud)).containsExactly("s", "t");
    assertThat(cloud.tags("s")).containsEntry("k", "kept");

    edge.pipeNumber++;
    assertThat(edge.sendTo(cloud)).containsExactly("s", "t");
    edge.apply(new LogEntry.SendAgain(2, List.of(new Resend.Part(DEVICE, TimeRange.ALL))));
    assertThat(edge.sendTo(cloud)).containsExactly("s", "t");
  }

  @Test
  void aReplacementEdgeOverridesTheOldOne() throws IOException {
    edge.create("s", "a", Map.of("k", "old"));
    edge.sendTo(cloud);
    var replacement = new PropertyCluster();
    replacement.create("s", "a", Map.of("k", "new"));
    replacement.sendTo(cloud);
    assertThat(cloud.properties("s")).isEqualTo(replacement.properties("s"));
    assertThat(cloud.warningFor(replacement)).isEmpty();
  }

  @Test
  void anExcludedSeriesIsNotNamed() throws IOException {
    var selected = List.of(PathPattern.parse(DEVICE + ".public*"));
    edge.scope = edge.scope.with(new PipeSelection(selected, TimeRange.ALL));
    edge.create("public1", null, Map.of("k", "v"));
    edge.create("secret", "public2", Map.of("k", "v"));
    assertThat(edge.sendTo(cloud)).containsExactly("public1");
  }

  /** Each cluster owns one key; all clusters also fight over a shared key, which they then drop. */
  @Test
  void ringsWithShortcutsSettleOnEveryOwnersValue() throws IOException {
    for (int seed = 0; seed < 24; seed++) {
      var random = new Random(seed);
      List<PropertyCluster> all =
          Stream.generate(PropertyCluster::new).limit(2 + seed % 4).toList();
      List<List<PropertyCluster>> pipes = new ArrayList<>();
      for (int from = 0; from < all.size(); from++) {
        all.get(from).create("s", null, Map.of());
        for (int to = 0; to < all.size(); to++) {
          if (to == (from + 1) % all.size() || (to != from && random.nextBoolean())) {
            pipes.add(List.of(all.get(from), all.get(to)));
          }
        }
      }
      Map<String, String> expected = new HashMap<>();
      for (int step = 0; step < 60; step++) {
        int owner = random.nextInt(all.size());
        all.get(owner).tag("s", "shared", "v" + step);
        if (random.nextInt(3) == 0) {
          all.get(owner).drop("s", "k" + owner);
          expected.remove("k" + owner);
        } else {
          all.get(owner).tag("s", "k" + owner, "v" + step);
          expected.put("k" + owner, "v" + step);
        }
        List<PropertyCluster> pipe = pipes.get(random.nextInt(pipes.size()));
        pipe.get(0).sendTo(pipe.get(1));
      }
      all.forEach(cluster -> cluster.drop("s", "shared"));

      assertThat(settles(pipes, random)).as("seed %d", seed).isTrue();
      for (PropertyCluster cluster : all) {
        assertThat(cluster.tags("s")).as("seed %d", seed).isEqualTo(expected);
      }
    }
  }

  private static boolean settles(List<List<PropertyCluster>> pipes, Random random)
      throws IOException {
    for (int round = 0; round < 30; round++) {
      Collections.shuffle(pipes, random);
      int sent = 0;
      for (List<PropertyCluster> pipe : pipes) {
        sent += pipe.get(0).sendTo(pipe.get(1)).size();
      }
      if (sent == 0) {
        return true;
      }
    }
    return false;
  }

  @Test
  void malformedAndOversizedBatchesAreRejected() throws IOException {
    var huge =
        new PropertyUpdate(series("x".repeat(PropertyBatchBytes.INFLATED_BYTES_MAX)), List.of());
    ByteBuffer oversized =
        PropertyBatchBytes.encode(new PropertyBatchBytes.Content(List.of(huge), List.of()));
    assertThatThrownBy(() -> PropertyBatchBytes.decode(oversized))
        .hasMessageContaining("more than");
    assertThatThrownBy(() -> PropertyBatchBytes.decode(oversized.slice(0, 20)))
        .isInstanceOf(IOException.class);
  }
}
