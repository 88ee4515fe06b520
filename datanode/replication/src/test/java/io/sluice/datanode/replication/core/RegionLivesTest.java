package io.sluice.datanode.replication.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.replication.core.RegionLives.Effect;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RegionLivesTest {
  private static final UUID REGION = new UUID(0, 1);

  private final RegionLives lives = new RegionLives(Set.of());

  @Test
  void anEndedRegionNeverBeginsAgain() {
    lives.end(REGION, 7);
    assertThat(lives.firstNeeded(0)).isEqualTo(7);
    lives.removed(REGION);
    lives.fellBehind(REGION, 3, 5, "a late failure");

    assertThat(lives.begin(REGION)).isEqualTo(Effect.REJECT);
    assertThat(new RegionLives(lives.ended()).begin(REGION)).isEqualTo(Effect.REJECT);
    assertThat(lives.firstNeeded(0)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aRegionThatIsBehindKeepsTheLogUntilItHasReadEveryEntryThatItMissed() {
    lives.opened(REGION);
    lives.fellBehind(REGION, 3, 5, "the disk is full");

    assertThat(lives.entry(REGION, 9)).isEqualTo(Effect.REJECT);
    assertThat(lives.firstNeeded(100)).isEqualTo(3);
    assertThat(lives.caughtUp(REGION, 9)).isFalse();
    assertThat(lives.caughtUp(REGION, 10)).isTrue();
    assertThat(lives.entry(REGION, 11)).isEqualTo(Effect.APPLY);
  }

  @Test
  void aRegionThatCannotBeCreatedIsTriedForEverAndOfferedForReplacement() {
    lives.notCreated(REGION, "root.a", 4, "the disk is full");
    for (long nowMs = 0; nowMs < 100_000; nowMs += 4_000) {
      assertThat(lives.dueAttempts(nowMs))
          .singleElement()
          .extracting(RegionLives.Attempt::database)
          .isEqualTo(Optional.of("root.a"));
      assertThat(lives.dueAttempts(nowMs)).isEmpty();
      lives.attemptFailed(REGION, "it is still full", nowMs);
    }

    assertThat(lives.lost()).containsExactly(REGION);
    assertThat(lives.existing()).containsExactly(REGION);
  }

  @Test
  void aRegionThatHasLeftTakesNoEntryAndKeepsTheLogUntilItEnds() {
    assertThat(lives.leave(REGION, new RegionLives.Position(1, 3))).as("unused").isFalse();
    lives.opened(REGION);
    lives.fellBehind(REGION, 6, 7, "the disk is full");
    lives.leave(REGION, new RegionLives.Position(2, 7));
    lives.leave(REGION, new RegionLives.Position(3, 9));

    assertThat(lives.entry(REGION, 10)).isEqualTo(Effect.REJECT);
    assertThat(lives.caughtUp(REGION, 8)).isTrue();
    assertThat(lives.entry(REGION, 11)).isEqualTo(Effect.REJECT);
    assertThat(lives.leftAt(REGION)).contains(new RegionLives.Position(2, 7));
    assertThat(lives.firstNeeded(100)).isEqualTo(7);

    lives.end(REGION, 12);
    assertThat(lives.leftAt(REGION)).isEmpty();
    assertThat(lives.firstNeeded(100)).isEqualTo(12);
  }
}
