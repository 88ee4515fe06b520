package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two senders made from one image: a receiver tells them apart by their logs. */
@Tag("fleet")
@Tag("essential")
class DuplicateSendersTest extends OneSourceReceiver {
  private static final EpochHistory FIRST = EpochHistory.EMPTY.with(1, 77);

  /** Of one that was started from a copy made at index 49. */
  private static final EpochHistory SECOND = FIRST.with(50, 88);

  private RawSender helloed(EpochHistory epochs, long logEnd) throws Exception {
    return connect().say(new Frame.Hello(source, "p", 3, 5, "root.a", 0, false, 1, epochs, logEnd));
  }

  private RawSender helloedByVersion4() throws Exception {
    RawSender sender = new RawSender(server.port()).opening(new Opening(3, 4));
    assertThat(sender.hear()).isInstanceOf(Frame.Greeting.class);
    return sender.say(new Frame.Hello(source, "p", 3, 5, "root.a", 0, false, 1, FIRST, 100));
  }

  private static String duplicate(RawSender sender) throws Exception {
    Frame answer = sender.hear();
    assertThat(answer).isInstanceOf(Frame.Refused.class);
    assertThat(((Frame.Refused) answer).code()).isEqualTo(Refusal.DUPLICATE);
    return ((Frame.Refused) answer).text();
  }

  /** Seen to fail when a living sender is superseded by whoever comes with its name. */
  @Test
  void theSecondIsToldOfBothWhileTheFirstGoesOn() throws Exception {
    try (RawSender first = helloed(FIRST, 100)) {
      assertThat(welcome(first).diverged()).isFalse();
      passes(first, 0, 100, FIRST);
      try (RawSender second = helloed(SECOND, 120)) {
        assertThat(duplicate(second)).contains(first.address(), second.address());
      }
      passes(first, 100, 110, FIRST);
    }
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              try (RawSender second = helloed(SECOND, 120)) {
                Frame.Welcome alone = welcome(second);
                assertThat(alone.diverged()).isTrue();
                assertThat(alone.start()).isEqualTo(49);
              }
            });
  }

  @Test
  void idleCopiesThatNameNoProcessStopDisplacingEachOther() throws Exception {
    List<RawSender> senders = new ArrayList<>();
    try {
      Frame answer;
      do {
        senders.add(helloedByVersion4());
        answer = senders.get(senders.size() - 1).hear();
      } while (answer instanceof Frame.Welcome && senders.size() < 100);

      assertThat(answer)
          .isInstanceOfSatisfying(
              Frame.Refused.class,
              refused -> assertThat(refused.code()).isEqualTo(Refusal.DUPLICATE));
      RawSender accepted = senders.get(senders.size() - 2);
      try (RawSender again = helloedByVersion4()) {
        assertThat(duplicate(again)).contains(accepted.address(), again.address());
      }
      passes(accepted, 0, 100, FIRST);
    } finally {
      for (RawSender sender : senders) {
        sender.close();
      }
    }
  }

  @Test
  void aSenderThatComesBackOverAnotherConnectionIsNoDuplicate() throws Exception {
    try (RawSender before = helloed(FIRST, 100)) {
      welcome(before);
      passes(before, 0, 100, FIRST);
      try (RawSender after = helloed(FIRST.with(101, 99), 105)) {
        assertThat(welcome(after).diverged()).isFalse();
        passes(after, 100, 105, FIRST.with(101, 99));
      }
    }
  }

  @Test
  void whomALaterLeaderHasSucceededIsToldOfBoth() throws Exception {
    try (RawSender later = helloed(SECOND, 120)) {
      welcome(later);
      passes(later, 0, 120, SECOND);
    }
    await().atMost(PATIENCE).until(() -> server.receiver().connections() == 0);
    try (RawSender former = helloed(FIRST, 49)) {
      assertThat(former.hear())
          .isInstanceOfSatisfying(
              Frame.Refused.class,
              refused -> {
                assertThat(refused.code()).isEqualTo(Refusal.SHAKE_AGAIN);
                assertThat(refused.text()).contains("127.0.0.1, a later leader", former.address());
              });
    }
  }

  /** Each is alone when it comes, as with two nodes of a receiver that are asked in turn. */
  @Test
  void whoPartsAgainAndAgainIsToldOfBoth() throws Exception {
    String text = null;
    EpochHistory[] histories = {FIRST.with(50, 66), SECOND};
    for (int i = 0; i < 10 && text == null; i++) {
      EpochHistory epochs = histories[i % 2];
      try (RawSender sender = helloed(epochs, 200)) {
        Frame first = sender.hear();
        Frame answer = first instanceof Frame.LostAfter ? sender.hear() : first;
        if (answer instanceof Frame.Refused refused) {
          assertThat(refused.code()).isEqualTo(Refusal.DUPLICATE);
          text = refused.text();
        } else {
          passes(sender, ((Frame.Welcome) answer).start(), 150, epochs);
        }
      }
      await().atMost(PATIENCE).until(() -> server.receiver().connections() == 0);
    }
    assertThat(text).contains("two senders with one cluster id: 127.0.0.1 and 127.0.0.1:");
  }
}
