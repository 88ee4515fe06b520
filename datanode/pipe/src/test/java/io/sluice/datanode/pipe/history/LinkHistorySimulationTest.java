package io.sluice.datanode.pipe.history;

import io.sluice.common.SimulationSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs random {@link LinkHistory histories}. {@code -Dfirst.seed=N -Dsites=1} replays one. */
@Tag("pipes")
@Tag("essential")
class LinkHistorySimulationTest {
  private static final int HOURS = SimulationSize.of("hours", 8, 48);

  @TempDir(factory = InMemory.class)
  static Path folder;

  private static Certificates certificates;

  @BeforeAll
  static void issueCertificates() throws Exception {
    certificates = Certificates.create(folder);
  }

  static LongStream seeds() {
    long first = Long.getLong("first.seed", 1);
    return LongStream.range(first, first + SimulationSize.of("sites", 1, 5));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void allPointsArriveAndTheRulesHold(long seed) throws IOException {
    try (var history = new LinkHistory(folder, certificates, seed)) {
      history.run(HOURS);
    }
  }
}
