package io.sluice.storage.region.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Fails if the window does not grow, and if it only considers this replica's files. */
class RepairWindowTest {
  private static final Route ELSEWHERE = Route.of(new UUID(7, 7));

  private static SealedFile file(long start, long end, int crc32c, Route route) {
    Path path = Path.of("f" + end + "-" + crc32c);
    return new SealedFile(start, end, path, 10, crc32c, new TimeRange(0, 1), route);
  }

  private static SealedFile file(long start, long end) {
    return file(start, end, (int) (start * 1_000 + end), Route.HERE);
  }

  private static RegionImage image(long index, SealedFile... files) {
    RegionImage image = RegionImage.EMPTY.replay(new Change.Advanced(1, index, index));
    for (SealedFile file : files) {
      image = image.replay(new Change.FileAdded(file));
    }
    return image;
  }

  private static Optional<RepairWindow> window(
      SealedFile corrupt, RegionImage here, RegionImage there) {
    return RepairWindow.of(corrupt, here, there, file -> false);
  }

  @Test
  void theSameFileOfAPeerTakesItsPlaceAlone() {
    SealedFile corrupt = file(5, 9);
    RegionImage same = image(20, file(-1, 5), corrupt, file(9, 20));
    RepairWindow window = window(corrupt, same, same).orElseThrow();
    assertThat(window.ours()).containsExactly(corrupt);
    assertThat(window.theirs()).containsExactly(corrupt);
  }

  @Test
  void whatThePeerHasMergedTakesThePlaceOfAllThatItHolds() {
    SealedFile corrupt = file(5, 9);
    SealedFile merged = file(-1, 20);
    RegionImage here = image(30, file(-1, 5), corrupt, file(9, 20), file(20, 30));
    RepairWindow window = window(corrupt, here, image(30, merged, file(20, 30))).orElseThrow();
    assertThat(window.ours()).extracting(SealedFile::end).containsExactly(5L, 9L, 20L);
    assertThat(window.theirs()).containsExactly(merged);
  }

  @Test
  void whatIsMergedHereComesAsThePeersManyFiles() {
    SealedFile corrupt = file(-1, 9);
    RegionImage there = image(30, file(-1, 5), file(5, 9), file(9, 30));
    RepairWindow window = window(corrupt, image(30, corrupt, file(9, 30)), there).orElseThrow();
    assertThat(window.ours()).containsExactly(corrupt);
    assertThat(window.theirs()).extracting(SealedFile::end).containsExactly(5L, 9L);
  }

  @Test
  void rangesThatReachOverEachOtherGoTogetherAndWhatBothHaveStays() {
    SealedFile corrupt = file(3, 4, 1, ELSEWHERE);
    SealedFile around = file(-1, 9);
    RegionImage here = image(9, corrupt, around);
    RepairWindow same = window(corrupt, here, here).orElseThrow();
    assertThat(same.ours()).containsExactly(corrupt);
    SealedFile other = file(-1, 9, 77, Route.HERE);
    RepairWindow window = window(corrupt, here, image(9, corrupt, other)).orElseThrow();
    assertThat(window.ours()).containsExactly(corrupt, around);
    assertThat(window.theirs()).containsExactly(corrupt, other);
  }

  @Test
  void anotherCorruptFileInTheWindowDoesNotStay() {
    SealedFile corrupt = file(3, 4, 1, ELSEWHERE);
    SealedFile around = file(-1, 9);
    RegionImage here = image(9, corrupt, around);
    RepairWindow window = RepairWindow.of(corrupt, here, here, around::equals).orElseThrow();
    assertThat(window.ours()).containsExactly(corrupt, around);
    assertThat(window.theirs()).containsExactly(corrupt, around);
  }

  @Test
  void aPeerThatHasNotComeSoFarIsOfNoUse() {
    SealedFile corrupt = file(5, 9);
    RegionImage here = image(9, file(-1, 5), corrupt);
    assertThat(window(corrupt, here, image(5, file(-1, 5)))).isEmpty();
  }

  @Test
  void whatThePeerHasDeletedAltogetherGoes() {
    SealedFile corrupt = file(5, 9);
    RepairWindow window =
        window(corrupt, image(9, file(-1, 5), corrupt), image(9, file(-1, 5))).orElseThrow();
    assertThat(window.ours()).containsExactly(corrupt);
    assertThat(window.theirs()).isEmpty();
  }

  @Test
  void aPeerThatHasYetToExecuteOurMergeIsOfNoUse() {
    SealedFile corrupt = file(-1, 9);
    FileOrders pending = FileOrders.NONE.with(12, new LogEntry.Compact(-1, 9, true));
    RegionImage here = image(30, corrupt).withOrders(new FileOrders(12, List.of()));
    RegionImage there = image(30, file(-1, 5), file(5, 9));

    assertThat(window(corrupt, here, there)).isEmpty();
    assertThat(window(corrupt, here, there.withOrders(pending))).isEmpty();
  }
}
