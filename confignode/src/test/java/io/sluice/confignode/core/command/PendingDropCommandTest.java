package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static io.sluice.confignode.core.command.Images.cluster;
import static io.sluice.confignode.core.command.Images.create;
import static io.sluice.confignode.core.command.Images.database;
import static io.sluice.confignode.core.command.Images.end;
import static io.sluice.confignode.core.command.Images.ids;
import static io.sluice.confignode.core.command.Images.made;
import static io.sluice.confignode.core.command.Images.replicated;
import static io.sluice.confignode.core.command.Images.running;
import static io.sluice.confignode.core.command.Images.sink;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.DropBytes;
import io.sluice.common.sync.DropContent;
import io.sluice.common.sync.PipeScope;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DeliveredDrops;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.thrift.CatalogConverter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What becomes of a dropped database's regions while there are pipes. */
class PendingDropCommandTest {
  private static final ClusterImage TWO_PIPES = withPipe(withPipe(base(), "p"), "q");

  private static ClusterImage base() {
    return made(after(cluster(2), sink("s"), database("root.a", 1, 2)));
  }

  private static ClusterImage withPipe(ClusterImage image, String name) {
    ClusterImage begun = after(image, create(name, "s"));
    return after(begun, end(begun, true));
  }

  private static ClusterImage dropped(ClusterImage image) {
    return after(image, new DatabaseCommand.DeleteDatabases(List.of("root.a")));
  }

  private static PendingDropCommand.Passed passed(int region, Long... pipes) {
    return new PendingDropCommand.Passed(region, List.of(pipes));
  }

  private static Region.Phase phase(ClusterImage image, int region) {
    return image.databases().regions().get(region).phase();
  }

  @Test
  void withoutPipesTheRegionsGoAtOnce() {
    ClusterImage image = dropped(base());
    assertThat(image.databases().pendingDrops()).isEmpty();
    assertThat(phase(image, 0)).isEqualTo(Region.Phase.DRAINING);
  }

  @Test
  void theDatabaseIsGoneAtOnceAndItsRegionsWhenEveryPipeIsThrough() throws Exception {
    ClusterImage image = dropped(TWO_PIPES);
    assertThat(image.databases().databases()).isEmpty();
    assertThat(image.databases().liveRegions()).isEmpty();
    assertThat(image.databases().unfinishedRegions()).isEmpty();
    assertThat(image.databases().pendingDrops().get(0).pipes()).containsExactly(1L, 2L);
    assertThat(image.databases().regionsKeptFor(2)).extracting(Region::id).containsExactly(0, 1);

    image = after(image, passed(0, 2L));
    assertThat(image.databases().pendingDrops().get(0).pipes()).containsExactly(1L);
    assertThat(passed(0, 2L).decide(image, 0)).as("twice is once").isEmpty();
    assertThat(phase(image, 0)).isEqualTo(Region.Phase.PENDING_DROP);

    image = after(image, passed(0, 1L));
    assertThat(image.databases().pendingDrops()).containsOnlyKeys(1);
    assertThat(phase(image, 0)).isEqualTo(Region.Phase.DRAINING);
    assertThat(image.databases().regions().get(0).unconfirmed()).containsExactly(1);
    assertThat(passed(0, 1L).decide(image, 0)).isEmpty();
  }

  /** Bug put back and seen: only pipes that say they are through are let go. */
  @Test
  void aDroppedPipeIsWaitedForNoMore() {
    ClusterImage image = dropped(TWO_PIPES);
    image = after(image, new PipeCommand.Begin(new PipeRequest.Drop("p"), ids(1, 2)), passed(0));
    assertThat(image.databases().pendingDrops().get(0).pipes()).containsExactly(2L);
    image = after(image, end(image, true), passed(1), passed(1, 2L));
    assertThat(phase(image, 1)).isEqualTo(Region.Phase.DRAINING);
    assertThat(image.databases().pendingDrops()).containsOnlyKeys(0);
  }

  @Test
  void aDatabaseMadeAgainHasOtherRegions() {
    ClusterImage image = after(dropped(TWO_PIPES), database("root.a", 1));
    assertThat(image.databases().liveRegions()).extracting(Region::id).containsExactly(2);
    assertThat(image.databases().pendingDrops()).containsOnlyKeys(0, 1);
    image = dropped(image);
    assertThat(image.databases().pendingDrops()).containsOnlyKeys(0, 1, 2);
  }

  /** A node that leaves takes nothing unsent along: the moves go on, and begin, as with others. */
  @Test
  void aRegionThatPipesWaitForIsMovedOffANodeThatLeaves() {
    ClusterImage image = made(after(cluster(3), sink("s"), replicated("root.a", 1, 1)));
    image = withPipe(image, "p");
    image = dropped(image);
    RegionCommand.Nodes all = running(1, 2, 3);
    image = after(image, new RemovalCommand.RemoveDataNode(1, all));
    assertThat(RemovalCommand.ready(image, 1)).isFalse();
    List<RegionCommand> moves = Images.drains(image, all);
    assertThat(moves).hasSize(1);
    image = after(image, moves.get(0));
    int newcomer = image.databases().changes().get(0).newcomer();
    image = after(image, passed(0, 1L));
    assertThat(image.databases().changes()).isEmpty();
    assertThat(image.databases().regions().get(0).unconfirmed()).containsExactly(1, newcomer);
  }

  @Test
  void aSnapshotKeepsWhatIsWaitedFor() {
    ClusterImage image = after(dropped(TWO_PIPES), passed(0, 2L));
    assertThat(ClusterImage.EMPTY.replay(image.asRecords())).isEqualTo(image);
    assertThat(image.databases().pendingDrops().get(0).pipes())
        .isEqualTo(new TreeSet<>(List.of(1L)));
  }

  private static ClusterImage withDeletingPipe(int featureLevel) {
    ClusterImage image =
        TWO_PIPES.replay(List.of(new MetadataRecord.FeatureLevelSet(featureLevel)));
    image =
        after(
            image,
            new PipeCommand.Begin(
                new PipeRequest.Create("r", "s", PipeScope.from(0), true), ids(1, 2)));
    return dropped(after(image, end(image, true)));
  }

  private static PendingDropCommand.Passed delivered(int region, int contentBytes) {
    var content = new DropBytes(ByteBuffer.allocate(contentBytes));
    return new PendingDropCommand.Passed(
        region, List.of(1L, 2L, 3L), 9, Map.of(1L, content, 3L, content));
  }

  @Test
  void deliveredDropIsKeptUntilItsPipeIsDropped() {
    ClusterImage before = withDeletingPipe(4);
    ClusterImage image = after(before, delivered(0, 5), delivered(0, 5));

    assertThat(CatalogConverter.change(before, image).getDeliveredDrops())
        .extracting(drop -> List.of(drop.getPipeNumber(), drop.getDatabase(), drop.getIndex()))
        .containsExactly(List.of(3L, "root.a", 9L));
    assertThat(ClusterImage.EMPTY.replay(image.asRecords())).isEqualTo(image);

    ClusterImage later = after(image, new PipeCommand.Begin(new PipeRequest.Drop("r"), ids(1, 2)));
    assertThat(later.catalogVersion()).isGreaterThan(image.catalogVersion());
    assertThat(CatalogConverter.change(image, later).getDeliveredDrops()).isEmpty();
  }

  @Test
  void dropIsNotKeptWithoutDeliveryOrBeforeAllNodesAreUpgraded() {
    assertThat(after(withDeletingPipe(3), delivered(0, 5)).deliveredDrops().drops()).isEmpty();
    var ofOthers = new PendingDropCommand.Passed(0, List.of(1L), 9, delivered(0, 5).contents());
    assertThat(after(withDeletingPipe(4), ofOthers).deliveredDrops().drops()).isEmpty();
  }

  @Test
  void dropWithoutContentIsKeptOnlyAsASuccessor() throws Exception {
    ClusterImage image = after(withDeletingPipe(4), delivered(0, 5), delivered(1, 0));
    image = image.replay(database("root.a", 1).decide(image, 77));
    image = after(dropped(image), delivered(2, 0));

    assertThat(image.deliveredDrops().drops())
        .extracting(DeliveredDrop::regionId)
        .containsExactly(0, 2);
  }

  @Test
  void oldestDropsMakeRoom() {
    assertThat(keptOf(200, 1)).hasSize(DeliveredDrops.REGIONS_MAX).startsWith(72).endsWith(199);
    assertThat(keptOf(10, DropContent.BYTES_MAX)).containsExactly(2, 3, 4, 5, 6, 7, 8, 9);
  }

  private static List<Integer> keptOf(int regions, int contentBytes) {
    List<MetadataRecord> records =
        IntStream.range(0, regions)
            .<MetadataRecord>mapToObj(
                id ->
                    new MetadataRecord.DropDelivered(
                        new DeliveredDrop(
                            3,
                            id,
                            new UUID(0, id),
                            "root.a",
                            id,
                            9,
                            new DropBytes(ByteBuffer.allocate(contentBytes)))))
            .toList();
    return withDeletingPipe(4).replay(records).deliveredDrops().drops().stream()
        .map(DeliveredDrop::regionId)
        .toList();
  }
}
