package io.sluice.datanode.pipe.history;

import io.sluice.common.SimulationSize;
import io.sluice.common.file.DurableFiles;
import io.sluice.datanode.pipe.history.FreeingHistory.Event;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs random sequences of the events of {@link FreeingHistory}. */
@Tag("pipes")
@Tag("essential")
class FreeingSimulationTest {
  private static final int EVENTS = 40;
  private static final List<Event> FREQUENT =
      List.of(Event.WRITE, Event.WRITE, Event.SEAL, Event.SEAL, Event.DELIVER, Event.FREE);

  @TempDir(factory = InMemory.class)
  Path folder;

  @Test
  void anEdgeFreesOnlyWhatTheCloudHasAndRevivesNoValue() throws Exception {
    int first = Integer.getInteger("first.seed", 0);
    for (int seed = first; seed < first + SimulationSize.of("histories", 25, 500); seed++) {
      var random = new Random(7_919L * seed * seed + seed);
      Path home = Files.createTempDirectory(folder, "history");
      List<Event> done = new ArrayList<>();
      try (var history = new FreeingHistory(home, random)) {
        for (int i = 0; i < EVENTS; i++) {
          List<Event> choices = random.nextBoolean() ? FREQUENT : List.of(Event.values());
          done.add(choices.get(random.nextInt(choices.size())));
          history.happen(done.get(i));
        }
        history.finish();
      } catch (AssertionError e) {
        throw new AssertionError(
            "-Dfirst.seed=%d, after %s: %s".formatted(seed, done, e.getMessage()), e);
      } finally {
        DurableFiles.deleteTree(home);
      }
    }
  }
}
