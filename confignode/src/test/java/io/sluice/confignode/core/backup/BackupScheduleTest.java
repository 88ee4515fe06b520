package io.sluice.confignode.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.backup.cost.BackupCost;
import io.sluice.confignode.core.command.BackupCommand;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Revocation;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackupScheduleTest {
  private static final long HOUR_MS = 3_600_000;
  private static final UUID ACCESS = BackupSchedule.access(ClusterImage.EMPTY, "target");

  private final BackupSchedule schedule = new BackupSchedule();
  private BackupsImage backups =
      new BackupsImage(
          Optional.empty(),
          1,
          1,
          Optional.of(
              new BackupsImage.Completed(1, 1, 1, 0, ACCESS, 0, 0, "", BackupCost.NONE, "", "")),
          "");

  @Test
  void aBackupIsDueAfterItsIntervalOrAStepBackOfTheClock() {
    assertThat(isDue(ACCESS, HOUR_MS - 1)).isFalse();
    assertThat(isDue(ACCESS, HOUR_MS)).isTrue();
    assertThat(isDue(ACCESS, -HOUR_MS)).isTrue();
  }

  @Test
  void aRevocationOrAnotherTargetWaitsOnlyForAShortPause() {
    schedule.succeeded(0);
    ClusterImage revoked =
        ClusterImage.EMPTY.replay(
            List.of(
                new MetadataRecord.RevocationSet(new Revocation(new UUID(1, 2), "site", "", 0))));
    for (UUID access :
        List.of(
            BackupSchedule.access(revoked, "target"),
            BackupSchedule.access(ClusterImage.EMPTY, "other"))) {
      assertThat(isDue(access, BackupSchedule.ACCESS_PAUSE_MS - 1)).isFalse();
      assertThat(isDue(access, BackupSchedule.ACCESS_PAUSE_MS)).isTrue();
    }
  }

  @Test
  void anUnfinishedRoundIsRepeatedByANewLeaderAndAfterEachFailure() {
    backups = new BackupCommand.Begin(false).apply(backups, 0);
    assertThat(isDue(ACCESS, 0)).isTrue();
    IntStream.range(0, 100).forEach(attempt -> schedule.failed(0));
    assertThat(isDue(ACCESS, BackupSchedule.RETRY.maxMs() - 1)).isFalse();
    assertThat(isDue(ACCESS, BackupSchedule.RETRY.maxMs())).isTrue();
    assertThat(new BackupCommand.Begin(false).apply(backups, 0).begun()).isEqualTo(2);
    assertThat(new BackupCommand.Begin(true).apply(backups, 0).begun()).isEqualTo(3);
  }

  private boolean isDue(UUID access, long nowMs) {
    return schedule.isDue(backups, access, HOUR_MS, nowMs, nowMs);
  }
}
