package io.sluice.datanode.pipe.history;

import io.sluice.datanode.pipe.history.RoomHistory.Event;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs random sequences of the events of {@link RoomHistory}. */
@Tag("pipes")
@Tag("essential")
class RoomSimulationTest {
  private static final List<Event> FREQUENT =
      List.of(Event.WRITE, Event.FLOOD, Event.SEAL, Event.DELIVER, Event.ADMIT);

  @TempDir(factory = InMemory.class)
  Path folder;

  @Test
  void onlyNewSeriesWaitAndNoPointIsLost() throws Exception {
    EventHistory.run(folder, List.of(Event.values()), FREQUENT, RoomHistory::new);
  }
}
