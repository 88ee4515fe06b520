package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.BackupRounds;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Runs random histories of one pipe against a model of a cloud that is backed up and restored. */
class BackupHoldTest {
  private static final UUID REGION = new UUID(1, 1);

  @Test
  void nothingIsReleasedBeforeABackupHasItAndEverythingAfterTheFirstGoodOne() {
    for (int seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      var history = new History();
      List<Runnable> events =
          List.of(
              history::deliver,
              history::heartbeat,
              history::heartbeat,
              history::advanceBackup,
              history::advanceBackup,
              history::beginAttempt);
      List<Runnable> faults = List.of(history::restoreCloud, history::restartEdge);
      for (int step = 0; step < 200; step++) {
        List<Runnable> choices = random.nextInt(15) == 0 ? faults : events;
        choices.get(random.nextInt(choices.size())).run();
        assertThat(history.hold.backedUpTo(REGION))
            .as("seed %d", seed)
            .isLessThanOrEqualTo(history.inBackup);
      }
      history.heartbeat();
      for (int failures = random.nextInt(3); failures >= 0; failures--) {
        history.deliver();
        history.heartbeat();
        history.beginAttempt();
      }
      for (int step = 0; step < 2; step++) {
        if (random.nextBoolean()) {
          history.heartbeat();
        }
        history.advanceBackup();
      }
      history.heartbeat();
      assertThat(history.hold.backedUpTo(REGION)).as("seed %d", seed).isEqualTo(history.atCloud);
    }
  }

  private static final class History {
    BackupHold hold = BackupHold.EXPECTED;
    BackupHold saved = hold;
    BackupRounds rounds = new BackupRounds(new UUID(0, 1), 0, 0);
    long position;
    long atCloud;
    long inBackup;
    OptionalLong copied = OptionalLong.empty();

    void deliver() {
      position = ++atCloud;
    }

    void heartbeat() {
      BackupHold before = hold;
      hold = before.after(rounds, 0, Map.of(REGION, position));
      position = before.isOutdatedBy(rounds) ? 0 : position;
      saved = hold.isWorthSaving(saved) ? hold : saved;
    }

    /** An attempt that is under way has failed. */
    void beginAttempt() {
      copied = OptionalLong.empty();
      rounds = new BackupRounds(rounds.history(), rounds.begun() + 1, rounds.completed());
    }

    void advanceBackup() {
      if (rounds.begun() == rounds.completed()) {
        beginAttempt();
      } else if (copied.isEmpty()) {
        copied = OptionalLong.of(atCloud);
      } else {
        inBackup = copied.getAsLong();
        copied = OptionalLong.empty();
        rounds = new BackupRounds(rounds.history(), rounds.begun(), rounds.begun());
      }
    }

    void restoreCloud() {
      atCloud = inBackup;
      copied = OptionalLong.empty();
      rounds = new BackupRounds(new UUID(0, rounds.history().getLeastSignificantBits() + 1), 0, 0);
    }

    void restartEdge() {
      hold = saved;
      position = 0;
    }
  }

  @Test
  void theDeliveriesOfAFormerSelectionWaitForABackupThatBeginsAfterTheChange() {
    UUID cloud = new UUID(0, 1);
    Map<UUID, Long> positions = Map.of(REGION, 7L);
    BackupHold hold = BackupHold.EXPECTED.after(new BackupRounds(cloud, 1, 0), 0, positions);
    assertThat(hold.formerAt(0)).isEmpty();
    assertThat(hold.formerAt(1)).isPresent();
    hold =
        hold.after(new BackupRounds(cloud, 1, 0), 1, positions)
            .after(new BackupRounds(cloud, 1, 1), 1, positions);
    assertThat(hold.former().map(FormerDeliveries::lost)).contains(false);
    assertThat(hold.after(new BackupRounds(cloud, 2, 2), 1, positions).former()).isEmpty();
    assertThat(
            hold.after(new BackupRounds(new UUID(0, 2), 2, 2), 1, positions)
                .former()
                .map(FormerDeliveries::lost))
        .contains(true);
  }

  @Test
  void aReceiverFromADiskImageIsRecognizedWhileItsAttemptsFail() {
    UUID cloud = new UUID(0, 1);
    BackupHold hold = BackupHold.EXPECTED.after(new BackupRounds(cloud, 5, 5), 0, Map.of());
    assertThat(hold.isOutdatedBy(new BackupRounds(cloud, 5, 2))).isFalse();
    assertThat(hold.isOutdatedBy(new BackupRounds(cloud, 3, 2))).isTrue();
    assertThat(hold.isOutdatedBy(new BackupRounds(cloud, 6, 2))).isTrue();
  }
}
