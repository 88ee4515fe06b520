package io.sluice.common.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeRange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CoveragesTest {
  private static Coverage coverage(long basis, String... quarantined) {
    return new Coverage(
        new PathPrefix(List.of()), "root.a", PipeSelection.ALL, List.of(quarantined), basis);
  }

  @Test
  void aRestoreKeepsOnlyWhatTheRemainingLogProves() {
    Coverages kept = Coverages.NONE.with(coverage(5), 100).with(coverage(60), 100).keptTo(50);
    assertThat(kept.reaching(50)).containsExactly(coverage(5));
    assertThat(kept.reaching(51)).isEmpty();
  }

  @Test
  void aQuarantinedSeriesIsNotCovered() {
    var times = coverage(0, "root.a.d.held").times();
    assertThat(times.apply("root.a.d.held").empty()).isTrue();
    assertThat(times.apply("root.a.d.sent")).isEqualTo(TimeRange.ALL);
  }

  @Test
  void theNewestEntriesAreKeptAndStored() throws IOException {
    Coverages all = Coverages.NONE;
    for (int basis = 0; basis < 40; basis++) {
      all = all.with(coverage(basis, "root.a.d.s"), 100);
    }
    assertThat(all.entries()).hasSize(32);
    assertThat(all.latest()).contains(coverage(39, "root.a.d.s"));
    var bytes = new ByteArrayOutputStream();
    all.write(new DataOutputStream(bytes));
    assertThat(Coverages.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))))
        .isEqualTo(all);
  }
}
