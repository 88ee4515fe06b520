package io.sluice.sync.receiver.core;

import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.Coverages;
import io.sluice.common.sync.frame.Frame;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Extends the {@link Coverages} of a source as a session applies changesets. Performs no I/O. */
public final class SessionCoverages {
  /** The coverages that announced changesets will complete, by the end of the changeset. */
  private final NavigableMap<Long, Coverage> announced = new TreeMap<>();

  private Coverages delivered;
  private Optional<Coverage> current;
  private boolean complete;

  SessionCoverages(Coverages delivered) {
    this.delivered = delivered;
    this.current = delivered.latest();
  }

  void receive(Frame.OfCoverage frame) {
    if (frame instanceof Frame.Covers covers) {
      current = Optional.of(covers.coverage());
      // Only one coverage waits, so that a sender cannot fill the memory.
      announced.clear();
    } else if (frame instanceof Frame.Complete told) {
      complete = told.complete();
    }
  }

  /**
   * A point that a later entry has cut out counts as delivered only when that entry has arrived.
   */
  void announce(long end, long cutBy) {
    if (complete && cutBy <= end) {
      current.ifPresent(coverage -> announced.put(end, coverage));
    }
  }

  void applied(long position) {
    Map.Entry<Long, Coverage> last = announced.floorEntry(position);
    if (last != null) {
      delivered = delivered.with(last.getValue(), last.getKey());
      announced.headMap(position, true).clear();
    }
  }

  /** Returns what every target has. */
  public Coverages delivered() {
    return delivered;
  }
}
