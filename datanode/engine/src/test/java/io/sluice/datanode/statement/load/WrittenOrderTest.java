package io.sluice.datanode.statement.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WrittenOrderTest {
  /**
   * Ordering by time alone fails: a file for late rows may be opened before the file it corrects.
   */
  @Test
  void filesForLateRowsComeLastThenVersionsCount() {
    List<Path> order =
        Stream.of(
                "data/unsequence/root.a/100-1-0-0.tsfile",
                "data/sequence/root.a/300-3-0-0.tsfile",
                "data/other.tsfile",
                "data/sequence/root.a/400-2-0-0.tsfile",
                "data/sequence/root.a/200-10-0-0.tsfile")
            .map(Path::of)
            .sorted(new WrittenOrder())
            .toList();
    assertThat(order)
        .extracting(path -> path.getFileName().toString())
        .containsExactly(
            "400-2-0-0.tsfile",
            "300-3-0-0.tsfile",
            "200-10-0-0.tsfile",
            "100-1-0-0.tsfile",
            "other.tsfile");
  }
}
