package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.frame.Frame;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnswerFramesTest {
  @Test
  void anAnswerIsSentOnceOnEachOfThreeConnections() {
    var frames = new AnswerFrames();
    var open = List.of(new Frame.Inspected(1, ByteBuffer.allocate(1)));
    for (int connection = 0; connection < 3; connection++) {
      assertThat(frames.due(open)).isEqualTo(open);
      assertThat(frames.due(open)).isEmpty();
      frames.disconnected();
    }
    assertThat(frames.due(open)).isEmpty();
  }
}
