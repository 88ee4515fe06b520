package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.DropContent;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.frame.Frame;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A repeated drop that must not change the receiver. */
class RepeatedDropTest extends OneSourceReceiver {
  private static final EpochHistory EPOCHS = EpochHistory.EMPTY.with(1, 77);
  private static final Frame.DropsMissing DONE = new Frame.DropsMissing(List.of(), "");

  private final Frame.DropId id = new Frame.DropId(source.regionId(), "root.a", 50);
  private final Frame.Drops list = new Frame.Drops(source.clusterId(), 1, List.of(id));

  private Frame.RepeatDrop drop(EpochHistory epochs, String device) {
    return new Frame.RepeatDrop(
        source.clusterId(),
        1,
        id,
        List.of(),
        new DropContent(epochs, Map.of(device, List.of("s"))).encode().orElseThrow());
  }

  /** Leaves a checkpoint and an applied position at index 10. */
  private void feed(EpochHistory epochs) throws Exception {
    try (RawSender sender = connect()) {
      welcome(sender.say(new Frame.Hello(source, "p", 1, 0, "root.a", 0, true, 1, epochs, 10)));
      passes(sender, 0, 10, epochs);
    }
    cluster
        .targets("root.a")
        .get(0)
        .deleteSeries(source, null, new AppliedPosition(1, epochs.numberAt(10), 10), List.of());
  }

  @Test
  void dropSparesTheDataOfACopyOfTheSender() throws Exception {
    feed(EPOCHS.with(5, 88));
    try (RawSender sender = connect()) {
      assertThat(sender.say(drop(EPOCHS, "root.a.d")).hear()).isEqualTo(DONE);
      assertThat(sender.say(list).hear())
          .isEqualTo(new Frame.DropsMissing(List.of(id.region()), ""));
    }
  }

  @Test
  void dropWithSeriesOfAnotherDatabaseIsRefused() throws Exception {
    feed(EPOCHS);
    try (RawSender sender = connect()) {
      assertThat(sender.say(drop(EPOCHS, "root.ab.d")).hear()).isInstanceOf(Frame.Refused.class);
    }
  }

  @Test
  void dropDoesNotCreateADatabase() throws Exception {
    feed(EPOCHS);
    cluster.dropDatabase("root.a");
    try (RawSender sender = connect()) {
      assertThat(sender.say(list).hear()).isEqualTo(DONE);
      assertThat(sender.say(drop(EPOCHS, "root.a.d")).hear()).isEqualTo(DONE);
    }
    assertThat(cluster.existingDatabase("root.a")).isEmpty();
  }
}
