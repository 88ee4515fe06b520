package io.sluice.storage.read;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.region.RegionView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The open scans of a node. A scan keeps the memtables of its view on the heap after they are
 * flushed, so slow readers could keep any number of them. Only a new scan can keep a further one,
 * and it therefore ends the oldest scans that exceed the limit. Thread-safe.
 */
final class ViewScans {
  private final long flushedBytesMax;

  /** The scans that have memtables, from the oldest on. Synchronize on it for access. */
  private final Set<Scan> open = new LinkedHashSet<>();

  private record Source(RegionView view, NextRows rows) {}

  ViewScans(long flushedBytesMax) {
    this.flushedBytesMax = flushedBytesMax;
  }

  /**
   * Returns a scan, which closes the view and the reservation.
   *
   * @param limitRows 0 for all
   */
  RowBlocks open(RegionView view, NextRows rows, long limitRows, Reservation memory) {
    excess().forEach(Scan::end);
    return new Scan(new Source(view, rows), limitRows, memory);
  }

  private List<Scan> excess() {
    List<Scan> excess = new ArrayList<>(0);
    Set<RegionView.Flushed> kept = new HashSet<>();
    long bytes = 0;
    synchronized (open) {
      List<Scan> all = new ArrayList<>(open);
      for (int i = all.size() - 1; i >= 0; i--) {
        Scan scan = all.get(i);
        for (RegionView.Memory table : scan.tables) {
          bytes += table.flushed().filter(kept::add).map(RegionView.Flushed::bytes).orElse(0L);
        }
        if (bytes > flushedBytesMax && scan.keepsFlushed()) {
          open.remove(scan);
          scan.tables = List.of();
          excess.add(scan);
        }
      }
    }
    return excess;
  }

  private final class Scan implements RowBlocks {
    /**
     * Empty while a block is being read, and after the end. The thread that empties it owns the
     * view.
     */
    private final AtomicReference<Source> idle;

    private final Reservation memory;

    /** Guarded by {@link #open}. */
    private List<RegionView.Memory> tables = List.of();

    private volatile boolean ended;
    private long left;
    private boolean listed;
    private boolean closed;

    Scan(Source source, long limitRows, Reservation memory) {
      this.idle = new AtomicReference<>(source);
      this.memory = memory;
      this.left = limitRows == 0 ? Long.MAX_VALUE : limitRows;
    }

    boolean keepsFlushed() {
      return tables.stream().anyMatch(table -> table.flushed().isPresent());
    }

    @Override
    public TsBlock next() throws StatusException {
      if (closed) {
        throw new IllegalStateException("these rows are closed");
      }
      if (left == 0) {
        return null;
      }
      Source source = idle.getAndSet(null);
      if (source == null) {
        throw new StatusException(
            StatusCode.NO_SUCH_QUERY, "The scan was ended, because its memtables were flushed");
      }
      try {
        TsBlock block = source.rows().next(left);
        left = block == null ? 0 : left - block.getPositionCount();
        list(source.view());
        return block;
      } finally {
        idle.set(source);
        if (ended) {
          end();
        }
      }
    }

    /**
     * A scan is listed after its first block, so that each one makes progress. Ending the scan of a
     * borrowed view would free nothing, and its caller cannot continue with another view.
     */
    private void list(RegionView view) {
      if (!listed && !view.isBorrowed() && !view.memory().isEmpty()) {
        listed = true;
        synchronized (open) {
          tables = view.memory();
          open.add(this);
        }
      }
    }

    /** Releases the view now, or after the block that is being read. Any thread may call it. */
    void end() {
      ended = true;
      Source source = idle.getAndSet(null);
      if (source != null) {
        source.view().close();
      }
    }

    @Override
    public void close() {
      closed = true;
      synchronized (open) {
        open.remove(this);
        tables = List.of();
      }
      memory.close();
      end();
    }
  }
}
