package io.sluice.datanode.pipe.history;

import io.sluice.common.SimulationSize;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A history that checks its invariants after each event of type {@code E}. */
interface EventHistory<E> extends AutoCloseable {
  int EVENTS = 40;

  void happen(E event) throws IOException, StatusException;

  /** Lets the faults end, and checks the final state. */
  void finish() throws IOException, StatusException;

  @Override
  void close();

  /** Begins a history in an empty directory. */
  interface Factory<E> {
    EventHistory<E> begin(Path folder, Random random) throws IOException;
  }

  /** Runs random histories, in which half of the events are frequent ones. */
  static <E> void run(Path folder, List<E> all, List<E> frequent, Factory<E> factory)
      throws IOException, StatusException {
    int first = Integer.getInteger("first.seed", 0);
    for (int seed = first; seed < first + SimulationSize.of("histories", 25, 500); seed++) {
      var random = new Random(7_919L * seed * seed + seed);
      Path home = Files.createTempDirectory(folder, "history");
      List<E> done = new ArrayList<>();
      try (EventHistory<E> history = factory.begin(home, random)) {
        for (int i = 0; i < EVENTS; i++) {
          List<E> choices = random.nextBoolean() ? frequent : all;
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
