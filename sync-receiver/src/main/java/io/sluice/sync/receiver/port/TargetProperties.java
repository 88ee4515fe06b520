package io.sluice.sync.receiver.port;

import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.PropertyState;
import io.sluice.common.sync.SeriesConflict;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The tags, attributes and aliases that one source brings to one database. Calls may block. */
public interface TargetProperties {
  /**
   * Returns the state of each region of the database.
   *
   * @throws TargetUnavailableException also if the cluster's feature level is too low
   */
  Map<UUID, PropertyState> states() throws TargetUnavailableException;

  /** Decodes the content of a PROPERTIES frame. */
  Batch decode(ByteBuffer content) throws CorruptChangesetException;

  /** The properties of some series. */
  interface Batch {
    /** Returns the series that get properties. A sender may always withdraw its own. */
    List<DeviceSeries> series();

    /**
     * Applies the batch to each region by compare-and-set on its position.
     *
     * @return the series that do not fit the schema; their regions remain unchanged
     */
    List<SeriesConflict> load(Map<UUID, PropertyState> expect, PropertyPosition set)
        throws TargetUnavailableException;
  }
}
