package io.sluice.sync.receiver.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Claimant;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PipeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormerSendersTest {
  private static final EpochHistory COPIED = EpochHistory.EMPTY.with(1, 77);

  private static Claimant sender(String address, EpochHistory epochs, long reach) {
    return new Claimant(new PipeId(1, 1), epochs, reach, address);
  }

  @Test
  void onlyTheEarliestOfTwoIdleCopiesPrecedesTheOther() {
    Claimant original = sender("10.0.0.51", COPIED.with(50, 66), 60);
    Claimant copy = sender("10.0.0.53", COPIED.with(50, 88), 60);
    FormerSenders formers = new FormerSenders(List.of());
    for (int turn = 0; turn < 7; turn++) {
      formers =
          formers.with(sender(turn % 2 == 0 ? original.address() : copy.address(), COPIED, 49));

      assertThat(formers.precedes(original, copy)).isTrue();
      assertThat(formers.precedes(copy, original)).isFalse();
      Claimant resending = sender(original.address(), original.epochs(), 0);
      assertThat(formers.returned(original).precedes(copy, resending)).isFalse();
    }
  }
}
