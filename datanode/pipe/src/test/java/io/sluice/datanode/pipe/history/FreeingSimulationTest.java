package io.sluice.datanode.pipe.history;

import io.sluice.datanode.pipe.history.FreeingHistory.Event;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs random sequences of the events of {@link FreeingHistory}. */
@Tag("pipes")
@Tag("essential")
class FreeingSimulationTest {
  private static final List<Event> FREQUENT =
      List.of(
          Event.WRITE, Event.WRITE, Event.SEAL, Event.SEAL, Event.DELIVER, Event.FREE, Event.FREE);

  @TempDir(factory = InMemory.class)
  Path folder;

  @Test
  void anEdgeFreesOnlyWhatTheCloudHasAndRevivesNoValue() throws Exception {
    EventHistory.run(folder, List.of(Event.values()), FREQUENT, FreeingHistory::new);
  }
}
