package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PipeSelection;
import io.sluice.storage.region.compact.Excess;
import io.sluice.sync.sender.port.FakeSourceRegion;
import io.sluice.sync.sender.report.Shipped;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PipeBacklogTest {
  /** Size of a fake region's point with a device of one letter and no value. */
  private static final long BYTES = "d 0 \n".length();

  private final AtomicLong nowMs = new AtomicLong();
  private final FakeSourceRegion log = new FakeSourceRegion("root.x", Path.of(""), () -> {});
  private long position;
  private final PipeBacklog backlog =
      new PipeBacklog(
          () -> List.of(log),
          region ->
              List.of(
                  new Shipped(
                      1, "p", position, position, position, false, PipeSelection.ALL, null)),
          nowMs::get);

  /** A file of {@link #BYTES} ends at each index. */
  private void writeUpTo(long index) {
    while (log.logEnd() < index) {
      log.write("d", 0, "");
      log.seal();
    }
  }

  @BeforeEach
  void write() {
    writeUpTo(1_000);
  }

  private void look() {
    nowMs.addAndGet(2_000);
    backlog.look();
  }

  @Test
  void whatCameBeforeTheReceiverWasHeardDoesNotCount() {
    backlog.limit(new PipeBacklog.Limit(100 * BYTES, false));
    look();
    assertThat(backlog.full()).isFalse();
    assertThat(backlog.text()).contains("pipe p", "5,000 bytes", "sync_backlog_bytes_max=500");
    writeUpTo(1_100);
    look();
    assertThat(backlog.full()).isTrue();
    backlog.limit(new PipeBacklog.Limit(0, false));
    assertThat(backlog.full()).as("no limit but the disk").isFalse();
  }

  /** Fails when a stopped pipe's position is forgotten. */
  @Test
  void aPipeThatHasStoppedIsNotBackAtTheBeginning() {
    backlog.limit(new PipeBacklog.Limit(100 * BYTES, false));
    position = 1_000;
    look();
    assertThat(backlog.text()).isEmpty();
    position = 0;
    writeUpTo(1_050);
    look();
    assertThat(backlog.full()).isFalse();
    assertThat(backlog.bytes()).containsEntry("p", 50 * BYTES);
    writeUpTo(1_200);
    look();
    assertThat(backlog.full()).isTrue();
    position = 1_150;
    look();
    assertThat(backlog.full()).as("writes are taken again by themselves").isFalse();
  }

  @Test
  void writesAreRefusedWhileTheClusterCannotDropFiles() {
    backlog.limit(new PipeBacklog.Limit(100 * BYTES, true));
    backlog.dropOnlyIf(() -> false);
    look();
    writeUpTo(1_200);
    look();
    assertThat(backlog.full()).isTrue();
    assertThat(backlog.hasExcess(log.id())).isFalse();
  }

  @Test
  void theOldestGoInsteadWhenTheOperatorWantsThat() {
    backlog.limit(new PipeBacklog.Limit(100 * BYTES, true));
    position = 1_000;
    look();
    assertThat(backlog.takeExcess(log.id())).isEmpty();
    writeUpTo(1_200);
    look();
    assertThat(backlog.full()).isFalse();
    assertThat(backlog.takeExcess(log.id()))
        .contains(new Excess(Map.of(1L, 1_000L), 1_000, (200 - 90) * BYTES + 1, false));
    assertThat(backlog.takeExcess(log.id())).as("until it is looked at again").isEmpty();
  }

  @Test
  void aFullDiskLosesItsOldestFilesSentOrNot() {
    AtomicLong missing = new AtomicLong();
    backlog.dropFor(missing::get);
    backlog.limit(new PipeBacklog.Limit(0, true));
    position = 900;
    look();
    assertThat(backlog.takeExcess(log.id())).isEmpty();
    missing.set(50);
    look();
    assertThat(backlog.takeExcess(log.id())).contains(new Excess(Map.of(1L, 900L), -1, 51, false));
    backlog.limit(new PipeBacklog.Limit(0, false));
    look();
    assertThat(backlog.takeExcess(log.id())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void expiredFilesGoFirstUnderEitherPolicy(boolean dropOldest) {
    AtomicLong expired = new AtomicLong(150 * BYTES);
    backlog.dropExpiredFirst((region, scope) -> expired.get());
    backlog.limit(new PipeBacklog.Limit(100 * BYTES, dropOldest));
    position = 1_000;
    look();
    assertThat(backlog.hasExcess(log.id())).as("space has not run out").isFalse();

    writeUpTo(1_200);
    look();
    assertThat(backlog.full()).isFalse();
    assertThat(backlog.takeExcess(log.id()))
        .contains(new Excess(Map.of(1L, 1_000L), 1_000, (200 - 90) * BYTES + 1, true));

    expired.set(50 * BYTES);
    look();
    assertThat(backlog.full()).isEqualTo(!dropOldest);
  }

  @Test
  void whatARestoredReceiverHasLostIsShownButNotDropped() {
    backlog.limit(new PipeBacklog.Limit(100 * BYTES, true));
    look();
    writeUpTo(1_300);
    position = 1_300;
    look();
    position = 1_100;
    look();
    assertThat(backlog.bytes()).containsEntry("p", 200 * BYTES);
    assertThat(backlog.hasExcess(log.id())).isFalse();
  }

  @Test
  void aPipeBelowTheLimitLosesNothingForAnother() {
    var other = new FakeSourceRegion("root.y", Path.of(""), () -> {});
    var two =
        new PipeBacklog(
            () -> List.of(log, other),
            region ->
                List.of(
                    new Shipped(
                        region.equals(log.id()) ? 1 : 2,
                        region.toString(),
                        0,
                        0,
                        0,
                        false,
                        PipeSelection.ALL,
                        null)),
            () -> nowMs.addAndGet(2_000));
    two.limit(new PipeBacklog.Limit(100 * BYTES, true));
    two.look();
    writeUpTo(1_200);
    other.write("d", 0, "");
    other.seal();
    two.look();
    assertThat(two.hasExcess(log.id())).isTrue();
    assertThat(two.hasExcess(other.id())).isFalse();
  }
}
