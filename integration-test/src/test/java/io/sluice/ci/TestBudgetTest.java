package io.sluice.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestBudgetTest {
  private static final TestSource PIPE = source("a", "PipeTest", "@Tag(\"pipes\")");
  private static final TestSource FILE = source("b", "FileTest", "@Tag(\"storage\")");
  private static final TestSource SHORT = source("c", "ShortTest", "@Tag(\"input\")");
  private static final TestSource ESSENTIAL =
      source("c", "EssentialTest", "@Tag(\"pipes\")\n@Tag(\"essential\")");
  private static final List<TestSource> ALL =
      List.of(PIPE, FILE, SHORT, ESSENTIAL, source("c", "UnitTest", ""));

  private final TestDurations durations =
      new TestDurations(
          "0 %1$d PipeTest\n0 %1$d FileTest\n7 1 ShortTest\n5 0 EssentialTest\n1 1 RemovedTest"
              .formatted(Shard.SECONDS - 1));

  private static TestSource source(String module, String name, String text) {
    return new TestSource(module + "/src/test/java/" + name + ".java", text);
  }

  private Set<Set<TestSource>> shardsAfter(String... changed) {
    return IntStream.range(0, 20)
        .mapToObj(commit -> Set.copyOf(Shard.select(ALL, durations, Set.of(changed), "c" + commit)))
        .collect(Collectors.toSet());
  }

  @Test
  void aChangedAreaComesFirstAndOthersFillTheRest() {
    assertThat(shardsAfter("sync-sender/src/main/java/Feed.java"))
        .containsExactly(Set.of(PIPE, SHORT));
  }

  @Test
  void aChangedTestPrecedesAChangedArea() {
    assertThat(shardsAfter("sync-sender/src/main/java/Feed.java", FILE.path()))
        .containsExactly(Set.of(FILE, SHORT));
  }

  @Test
  void otherwiseTheCommitDecides() {
    assertThat(shardsAfter("README.md")).containsOnly(Set.of(PIPE, SHORT), Set.of(FILE, SHORT));
  }

  @Test
  void measurementsReplaceEntriesAndOutdatedOnesAreRemoved() {
    var next =
        new TestDurations(
            durations.textWith(ALL, Stage.VERIFY, Map.of("EssentialTest", 6, "UnitTest", 11)));
    assertThat(next.classes())
        .containsExactly("EssentialTest", "FileTest", "PipeTest", "ShortTest", "UnitTest");
    assertThat(next.classes())
        .map(name -> next.seconds(name, Stage.VERIFY))
        .containsExactly(6, 0, 0, 0, 11);
    assertThat(next.seconds("ShortTest", Stage.SHARD)).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "UnitTest, 10, false",
    "UnitTest, 11, true",
    "EssentialTest, 20, false",
    "EssentialTest, 21, true"
  })
  void onlyALargeExcessIsReported(String name, int seconds, boolean reported) {
    assertThat(durations.isFarExceeded(name, Stage.VERIFY, seconds)).isEqualTo(reported);
  }
}
