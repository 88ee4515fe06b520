package io.sluice.datanode.pipe.history;

import io.sluice.common.SimulationSize;
import io.sluice.common.file.DurableFiles;
import io.sluice.datanode.pipe.history.LossHistory.Event;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs random sequences of the events of {@link LossHistory}. */
@Tag("pipes")
@Tag("essential")
class LossSimulationTest {
  private static final int EVENTS = 16;

  @TempDir(factory = InMemory.class)
  Path folder;

  @Test
  void everyMissingPointLiesInARecordedLoss() throws Exception {
    int first = Integer.getInteger("first.seed", 0);
    for (int seed = first; seed < first + SimulationSize.of("histories", 60, 1_000); seed++) {
      var random = new Random(31L * seed * seed + seed);
      List<Event> choices =
          Stream.concat(
                  Stream.of(Event.values()),
                  Stream.of(Event.WRITE, Event.WRITE, Event.SEAL, Event.DELIVER, Event.EXPIRE))
              .toList();
      run(
          seed,
          seed % 100 == 99,
          random.ints(EVENTS, 0, choices.size()).mapToObj(choices::get).toList());
    }
  }

  @Test
  void aLargeFileKeepsItsReadablePointsAfterTheEdgeHasFreedThem() throws Exception {
    run(1, true, List.of(Event.CORRUPT, Event.WRITE, Event.EXPIRE, Event.CORRUPT));
  }

  @Test
  void aCopyFromTheMiddleOfAGapLacksWhatADroppedPipeHadSentLater() throws Exception {
    for (int seed = 0; seed < 4; seed++) {
      run(
          4096 * seed,
          false,
          List.of(
              Event.WRITE,
              Event.GAP,
              Event.BACK_UP,
              Event.DELIVER,
              Event.WRITE,
              Event.RECREATE,
              Event.RECREATE,
              Event.STALE_COPY));
    }
  }

  private void run(int seed, boolean large, List<Event> events) throws Exception {
    Path home = Files.createTempDirectory(folder, "history");
    List<Event> done = new ArrayList<>();
    try (var history = new LossHistory(home, new Random(seed), large)) {
      for (Event event : events) {
        done.add(event);
        history.happen(event);
      }
      history.happen(Event.DELIVER);
    } catch (AssertionError e) {
      throw new AssertionError(
          "-Dfirst.seed=%d, after %s: %s".formatted(seed, done, e.getMessage()), e);
    } finally {
      DurableFiles.deleteTree(home);
    }
  }
}
