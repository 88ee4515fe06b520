package io.sluice.sync.receiver.port;

import io.sluice.common.sync.SeriesRoom;
import java.util.UUID;
import java.util.function.Consumer;

/** The series of a database, and the room for further ones. Calls may block. */
public interface TargetRoom {
  /** Visits the devices at or below a path. */
  void forEachDevice(String path, Consumer<DeviceSeries> visitor) throws TargetUnavailableException;

  /** Measures what a sending cluster may still add. */
  SeriesRoom leftFor(UUID sender) throws TargetUnavailableException;
}
