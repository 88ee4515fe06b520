package io.sluice.confignode.core.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Subject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProblemHistoryTest {
  private final ProblemHistory history = new ProblemHistory(List.of());
  private long nowMs;

  private void end(String site) {
    var problem =
        new Problem(new Subject(Subject.Kind.EDGE, site), new Finding(ProblemCode.SILENT, ""), 0);
    history.add(new ProblemMemo.Ended(problem, ++nowMs));
  }

  @Test
  void oneSubjectDoesNotDisplaceTheOthers() {
    end("quiet");
    IntStream.range(0, ProblemHistory.ENTRIES_MAX).forEach(i -> end("flapping"));
    assertThat(history.entries())
        .hasSize(ProblemHistory.OF_SUBJECT_MAX + 1)
        .last()
        .matches(ended -> ended.problem().subject().name().equals("quiet"));
  }

  @Test
  void theOldestAreForgottenAlsoByTheNextLeader() {
    IntStream.range(0, ProblemHistory.ENTRIES_MAX + 2).forEach(i -> end("site" + i));
    assertThat(history.entries())
        .hasSize(ProblemHistory.ENTRIES_MAX)
        .allMatch(one -> one.endedMs() > 2);
    assertThat(new ProblemHistory(history.entries()).entries()).isEqualTo(history.entries());
  }
}
