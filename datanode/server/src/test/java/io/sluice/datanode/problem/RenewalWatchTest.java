package io.sluice.datanode.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.ProblemCode;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RenewalWatchTest {
  @Test
  void failuresCountOnlyWhileHeartbeatsAreAnswered() {
    var problems = new NodeProblems();
    var watch = new RenewalWatch(problems);
    LongStream.of(7, 7, 7, 7, 8).forEach(heartbeats -> watch.failed("closed", heartbeats));
    assertThat(problems.findings()).isEmpty();
    watch.failed("closed", 9);
    assertThat(problems.has(ProblemCode.RENEWAL)).isTrue();
    watch.succeeded();
    assertThat(problems.findings()).isEmpty();
  }
}
