package io.sluice.storage.region.compact;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry.ExpirePoints;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Fails with each of these bugs: a file that a pipe has not passed, one that a replica may still
 * ask for, one whose last point is the first that has not expired, one that hides points of an
 * older one.
 */
class ExpiryPlanTest {
  private RegionImage image = RegionImage.EMPTY;

  /** Ends at 10, 20, 30, ... */
  private void file(long firstMs, long lastMs) {
    long end = 10L * (image.files().size() + 1);
    Path path = Path.of(end + ".tsfile");
    image =
        image.replay(
            List.of(
                new Change.FileAdded(
                    new SealedFile(
                        end - 10, end, path, 1, 1, new TimeRange(firstMs, lastMs), Route.HERE)),
                new Change.Advanced(1, end, 0)));
  }

  private Optional<ExpirePoints> removal(List<PipeFloor> floors, long settledIndex, long beforeMs) {
    return ExpiryPlan.removal(
        image.files(), ExpiryPlan.lastUnneeded(image, floors, settledIndex), beforeMs);
  }

  private Optional<ExpirePoints> plan(long beforeMs) {
    return removal(List.of(), Long.MAX_VALUE, beforeMs);
  }

  private List<Long> expired(long beforeMs, long last) {
    return ExpiryPlan.expired(image.files(), beforeMs, last).stream().map(SealedFile::end).toList();
  }

  private Optional<ExpirePoints> rewrite(long nowMs) {
    return ExpiryPlan.rewrite(
        image.files(),
        Long.MAX_VALUE,
        400,
        new DeviceExpiry(
            new DatabaseTtl("root.a", 400, new TreeMap<>()), nowMs, TimePrecision.MILLISECOND));
  }

  @Test
  void filesGoWhoseLastPointIsOlder() {
    file(0, 99);
    file(100, 199);
    file(200, 300);
    assertThat(plan(99)).isEmpty();
    assertThat(plan(100)).contains(new ExpirePoints(-1, 10, 100));
    assertThat(expired(100, 30)).containsExactly(10L);
    assertThat(expired(250, 30)).containsExactly(10L, 20L);
    assertThat(plan(Long.MIN_VALUE)).isEmpty();
  }

  @Test
  void whatAReplicaMayAskForStays() {
    file(0, 99);
    file(100, 199);
    assertThat(removal(List.of(), 9, 500)).isEmpty();
    assertThat(removal(List.of(), 10, 500)).contains(new ExpirePoints(-1, 10, 500));
  }

  @Test
  void aFileThatMayHidePointsOfOneThatStaysStays() {
    file(50, 600);
    file(60, 99);
    file(0, 49);
    file(20, 30);
    assertThat(expired(500, 40)).containsExactly(30L, 40L);
    assertThat(expired(601, 40)).containsExactly(10L, 20L, 30L, 40L);
  }

  @Test
  void fileStaysUntilEveryPipeHasDeliveredIt() {
    file(0, 99);
    file(100, 199);
    file(200, 299);
    PipeFloor done = new PipeFloor(30, 30, false);

    assertThat(removal(List.of(done, new PipeFloor(0, 20, false)), 30, 500)).isEmpty();
    assertThat(removal(List.of(done, new PipeFloor(30, 30, false, 19, Set.of())), 30, 500))
        .contains(new ExpirePoints(-1, 10, 500));
  }

  @Test
  void dropOfExpiredFilesSparesUnexpiredOnes() {
    file(900, 999);
    file(0, 99);
    file(100, 199);
    file(1_000, 1_099);
    file(200, 299);
    Excess excess = new Excess(Map.of(1L, 10L), RegionImage.NOTHING, Long.MAX_VALUE, true);

    UnsentDropPlan plan = UnsentDropPlan.of(image, image, 50, excess, 500);

    assertThat(plan.files()).extracting(SealedFile::end).containsExactly(20L, 30L);
    assertThat(plan.drop(1, 0).times()).isEqualTo(new TimeRange(0, 199));
    assertThat(UnsentDropPlan.of(image, image, 50, excess, Long.MIN_VALUE)).isNull();
  }

  @Test
  void sentFilesAreDroppedApartFromUnsentOnes() {
    file(0, 99);
    file(100, 199);
    Excess excess = new Excess(Map.of(1L, 10L), RegionImage.NOTHING, Long.MAX_VALUE, true);

    UnsentDropPlan plan = UnsentDropPlan.of(image, image, 50, excess, 500);

    assertThat(plan.files()).extracting(SealedFile::end).containsExactly(10L);
    assertThat(plan.drop(0, 0).concerns(1)).isFalse();
  }

  @Test
  void fileWithAPointInTheFutureIsRewrittenSoThatLaterFilesExpire() {
    file(100, 9_000);
    file(110, 120);
    assertThat(plan(200)).isEmpty();
    assertThat(rewrite(599)).isEmpty();
    assertThat(rewrite(600)).contains(new ExpirePoints(9, 10, 200));
  }

  @Test
  void everyFileMayHaveAPointInTheFuture() {
    file(9_000, 9_000);
    file(100, 9_001);
    file(250, 9_002);
    assertThat(rewrite(699)).contains(new ExpirePoints(19, 20, 200));
  }

  @Test
  void olderFileIsRewrittenBeforeTheOverdueOne() {
    file(150, 300);
    file(100, 9_000);
    assertThat(rewrite(600)).contains(new ExpirePoints(9, 10, 200));
  }

  @Test
  void ordinaryFileIsNotRewritten() {
    file(0, 590);
    assertThat(rewrite(600)).isEmpty();
  }

  @Test
  void pointInTheFutureDoesNotKeepUnsentExpiredFilesOnAFullDisk() {
    file(100, 9_000);
    file(110, 120);
    file(130, 140);
    assertThat(ExpiryPlan.droppable(image.files(), 500, 30, 20))
        .extracting(SealedFile::end)
        .containsExactly(30L);
  }
}
