package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.frame.Frame;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProblemFramesTest {
  private final ProblemFrames frames = new ProblemFrames();

  private boolean sends(long nowMs, long clockMs, Finding... findings) {
    return frames.ifNew(new Frame.Problems(clockMs, 0, List.of(findings)), nowMs).isPresent();
  }

  @Test
  void aStandingProblemTravelsOnceAnHour() {
    var low = new Finding(ProblemCode.DISK_LOW, "low");
    assertThat(LongStream.range(0, 2_880).filter(beat -> sends(beat * 30_000, beat * 30_000, low)))
        .hasSize(24);
  }

  @Test
  void aChangeAStepOfTheClockAndANewConnectionAreNews() {
    assertThat(sends(0, 0, new Finding(ProblemCode.DISK_LOW, "low"))).isTrue();
    assertThat(sends(1, 1)).isTrue();
    assertThat(sends(2, 9_000)).isTrue();
    assertThat(sends(3, 9_001)).isFalse();
    frames.forget();
    assertThat(sends(4, 9_002)).isTrue();
  }
}
