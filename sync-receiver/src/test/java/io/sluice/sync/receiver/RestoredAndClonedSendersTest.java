package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PipeId;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which of several senders with one identity may feed a source. */
@Tag("pipes")
@Tag("essential")
class RestoredAndClonedSendersTest extends OneSourceReceiver {
  private static final EpochHistory ORIGINAL = EpochHistory.EMPTY.with(1, 77).with(50, 66);
  private static final EpochHistory COPY = EpochHistory.EMPTY.with(1, 77).with(50, 88);
  private static final PipeId FIRST = new PipeId(1, 1_000);
  private static final PipeId SECOND = new PipeId(2, 2_000);

  private RawSender hello(PipeId pipe, EpochHistory epochs, PipeId... confirmed) throws Exception {
    RawSender sender = connect();
    if (confirmed.length > 0) {
      sender.say(new Frame.CurrentPipes(List.of(confirmed)));
    }
    return sender.say(
        new Frame.Hello(
            source, "p", pipe.number(), pipe.createdAtMs(), "root.a", 0, false, 1, epochs, 100));
  }

  /** Expects a WELCOME, sends the rest of the log, and returns where the receiver began. */
  private long feed(RawSender sender, EpochHistory epochs) throws Exception {
    long start = welcome(sender).start();
    if (start < 100) {
      passes(sender, start, 100, epochs);
    }
    return start;
  }

  private long feedAndLeave(PipeId pipe, EpochHistory epochs, PipeId... confirmed)
      throws Exception {
    long start;
    try (RawSender sender = hello(pipe, epochs, confirmed)) {
      start = feed(sender, epochs);
    }
    await().atMost(PATIENCE).until(() -> server.receiver().connections() == 0);
    return start;
  }

  private void drop(PipeId pipe, EpochHistory epochs) throws Exception {
    try (RawSender sender = connect().say(new Frame.LogHistory(epochs, 100))) {
      sender.say(new Frame.Notice(source, pipe.number(), "root.a", Frame.Notice.What.DROP));
      assertThat(sender.hear()).isInstanceOf(Frame.NoticeDone.class);
    }
  }

  private static void assertRefused(RawSender sender, Refusal code) throws Exception {
    try (sender) {
      assertThat(sender.hear())
          .isInstanceOfSatisfying(
              Frame.Refused.class,
              refused -> {
                assertThat(refused.code()).isEqualTo(code);
                assertThat(refused.text()).contains("./sluice new-identity");
              });
    }
  }

  @Test
  void replacedPipeResumesOnlyIfItsSenderNoLongerHasTheReplacement() throws Exception {
    feedAndLeave(SECOND, ORIGINAL);

    assertRefused(hello(FIRST, COPY), Refusal.OLD_PIPE);
    assertRefused(hello(FIRST, COPY, SECOND), Refusal.OLD_PIPE);
    assertRefused(hello(FIRST, COPY, FIRST, SECOND), Refusal.OLD_PIPE);
    assertThat(feedAndLeave(FIRST, COPY, FIRST)).isZero();
    assertThat(feedAndLeave(FIRST, COPY)).isEqualTo(100);
  }

  @Test
  void droppedPipeResumesIfItIsConfirmed() throws Exception {
    feedAndLeave(FIRST, ORIGINAL);
    drop(FIRST, ORIGINAL);

    assertRefused(hello(FIRST, COPY), Refusal.OLD_PIPE);
    assertThat(feedAndLeave(FIRST, COPY, FIRST)).isZero();
  }

  @Test
  void pipeWithAReusedNumberDoesNotInheritThePosition() throws Exception {
    feedAndLeave(FIRST, ORIGINAL);
    PipeId reused = new PipeId(FIRST.number(), 3_000);

    assertThat(feedAndLeave(reused, ORIGINAL, reused)).isZero();
  }

  @Test
  void cloneThatRecreatesItsPipeDoesNotDisturbAConnectedOriginal() throws Exception {
    try (RawSender original = hello(FIRST, ORIGINAL)) {
      feed(original, ORIGINAL);
      drop(FIRST, COPY);
      assertRefused(hello(SECOND, COPY), Refusal.DUPLICATE);
    }

    assertThat(feedAndLeave(FIRST, ORIGINAL)).isEqualTo(100);
  }

  @Test
  void originalTakesItsSourceBackFromAConnectedCloneAfterARestart() throws Exception {
    feedAndLeave(FIRST, ORIGINAL);
    feedAndLeave(SECOND, COPY);
    stop();
    start();
    try (RawSender clone = hello(SECOND, COPY)) {
      feed(clone, COPY);
      try (RawSender original = hello(FIRST, ORIGINAL, FIRST)) {
        feed(original, ORIGINAL);
        assertRefused(hello(SECOND, COPY, SECOND), Refusal.DUPLICATE);
      }
    }
  }

  @Test
  void cloneThatReconnectsOftenDoesNotMakeTheReceiverForgetTheOriginal() throws Exception {
    feedAndLeave(FIRST, ORIGINAL);
    for (int number = 2; number < 8; number++) {
      feedAndLeave(new PipeId(number, number), COPY);
    }
    try (RawSender clone = hello(new PipeId(7, 7), COPY)) {
      welcome(clone);
      try (RawSender original = hello(FIRST, ORIGINAL, FIRST)) {
        feed(original, ORIGINAL);
      }
    }
  }

  @Test
  void everyLaterSessionLearnsWhereTheSenderHasLostEntries() throws Exception {
    feedAndLeave(FIRST, ORIGINAL);
    drop(FIRST, ORIGINAL);
    feedAndLeave(FIRST, COPY, FIRST);
    drop(FIRST, COPY);

    try (RawSender restored = hello(SECOND, COPY)) {
      assertThat(restored.hear()).isEqualTo(new Frame.LostAfter(49));
    }
  }

  @Test
  void originalThatKeptRunningWhileItWasCopiedIsNotDeposed() throws Exception {
    EpochHistory uninterrupted = EpochHistory.EMPTY.with(1, 77);
    try (RawSender clone = hello(FIRST, COPY)) {
      feed(clone, COPY);
      try (RawSender original = hello(FIRST, uninterrupted)) {
        assertThat(welcome(original).start()).isEqualTo(49);
        assertRefused(hello(FIRST, COPY), Refusal.DUPLICATE);
      }
    }
  }
}
