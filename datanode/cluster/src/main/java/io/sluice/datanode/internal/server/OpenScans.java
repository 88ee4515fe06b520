package io.sluice.datanode.internal.server;

import io.sluice.common.memory.Reservation;
import io.sluice.common.rpc.ScanResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.datanode.result.BlockBytes;
import io.sluice.datanode.routing.ResumedRows;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tsfile.read.common.block.TsBlock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans that other nodes read block by block. Their number is bounded, and one that nobody asks for
 * is closed, since it pins files: its node goes on with a new one when its client does, see {@link
 * ResumedRows}. Thread-safe.
 */
final class OpenScans implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OpenScans.class);

  /** Blocks above this are sent in halves, well below the frame limit. */
  private static final long BLOCK_BYTES_MAX = 16L << 20;

  /** A scan that nobody asked for so long gives way to a new one when there are too many. */
  private static final long PAUSED_MS = 1_000;

  private final int scansMax;
  private final long idleMsMax;
  private final MonotonicClock clock;
  private final QueryMemory memory;
  private final ConcurrentMap<Long, OpenScan> scans = new ConcurrentHashMap<>();

  /** First id at random: a scan of this node's former life is not taken for one of now. */
  private final AtomicLong nextId =
      new AtomicLong(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2));

  OpenScans(int scansMax, long idleMsMax, QueryMemory memory, MonotonicClock clock) {
    this.memory = memory;
    this.scansMax = scansMax;
    this.idleMsMax = idleMsMax;
    this.clock = clock;
  }

  /** Guarded by itself. */
  private static final class OpenScan {
    private final RowBlocks rows;
    private final QueryMemory.Share share;
    private long rowsLeft;
    private final Deque<TsBlock> parts = new ArrayDeque<>();
    private volatile long usedAtMs;

    private OpenScan(RowBlocks rows, QueryMemory.Share share, ScanRequest request, long nowMs) {
      this.rows = rows;
      this.share = share;
      this.rowsLeft = request.limitRows() == 0 ? Long.MAX_VALUE : request.limitRows();
      this.usedAtMs = nowMs;
    }

    private TsBlock next() throws StatusException {
      if (parts.isEmpty()) {
        TsBlock block = rows.next();
        if (block == null) {
          return null;
        }
        parts.push(block);
      }
      while (parts.peek().getSizeInBytes() > BLOCK_BYTES_MAX
          && parts.peek().getPositionCount() > 1) {
        TsBlock large = parts.pop();
        int half = large.getPositionCount() / 2;
        parts.push(large.getRegion(half, large.getPositionCount() - half));
        parts.push(large.getRegion(0, half));
      }
      return parts.pop();
    }

    private ScanResp answer() throws StatusException, IOException {
      TsBlock block = next();
      if (block == null) {
        rowsLeft = 0;
        return new ScanResp(RegionMessages.OK);
      }
      rowsLeft -= block.getPositionCount();
      // The bytes and their frame are sent after this call, so they count until the next one.
      Reservation.current().resize(2 * BlockSizes.of(block));
      return new ScanResp(RegionMessages.OK).setBlock(BlockBytes.of(block));
    }

    private void close() {
      share.close();
      rows.close();
    }
  }

  /** Opens the rows that answer {@code request}, and answers the first block. */
  <E extends Exception> ScanResp open(Cancellation.Work<RowBlocks, E> rows, ScanRequest request)
      throws StatusException, E {
    QueryMemory.Share share = memory.share();
    // Opening a scan reserves nothing yet.
    OpenScan scan = new OpenScan(share.run(rows), share, request, clock.nowMs());
    if (scans.size() >= scansMax && !closeIdlest()) {
      scan.close();
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "This DataNode already serves the maximum of "
              + scansMax
              + " scans for other nodes. Try again later.");
    }
    long id = nextId.incrementAndGet();
    scans.put(id, scan);
    return next(id);
  }

  /**
   * The next block; with the last answer the scan is closed and its id left out.
   *
   * @throws StatusException code 714 when there is no such scan (any more)
   */
  ScanResp next(long id) throws StatusException {
    OpenScan scan = scans.get(id);
    if (scan == null) {
      throw gone(id);
    }
    synchronized (scan) {
      if (!scans.containsKey(id)) {
        throw gone(id);
      }
      boolean more = false;
      try {
        ScanResp answer = scan.share.run(scan::answer);
        scan.usedAtMs = clock.nowMs();
        more = scan.rowsLeft > 0;
        return more ? answer.setScanId(id) : answer;
      } catch (IOException e) {
        throw new StatusException(StatusCode.INTERNAL_ERROR, "Cannot serialize a block: " + e, e);
      } finally {
        if (!more) {
          remove(id, scan);
        }
      }
    }
  }

  void close(long id) {
    OpenScan scan = scans.get(id);
    if (scan != null) {
      synchronized (scan) {
        remove(id, scan);
      }
    }
  }

  /** Closes the scans nobody has asked for in a while. */
  void closeIdle() {
    for (Map.Entry<Long, OpenScan> entry : scans.entrySet()) {
      OpenScan scan = entry.getValue();
      synchronized (scan) {
        if (clock.nowMs() - scan.usedAtMs >= idleMsMax) {
          LOG.info("Closed scan {} of another node: idle for {} ms", entry.getKey(), idleMsMax);
          remove(entry.getKey(), scan);
        }
      }
    }
  }

  /** Its node begins it anew if its client goes on: better than to refuse one that reads now. */
  private boolean closeIdlest() {
    long nowMs = clock.nowMs();
    return scans.entrySet().stream()
        .filter(entry -> nowMs - entry.getValue().usedAtMs >= PAUSED_MS)
        .min(Comparator.comparingLong(entry -> entry.getValue().usedAtMs))
        .map(
            entry -> {
              close(entry.getKey());
              return true;
            })
        .orElse(false);
  }

  int size() {
    return scans.size();
  }

  private void remove(long id, OpenScan scan) {
    if (scans.remove(id, scan)) {
      scan.close();
    }
  }

  private static StatusException gone(long id) {
    return new StatusException(
        StatusCode.NO_SUCH_QUERY,
        "Scan " + id + " is closed (idle too long, or its node restarted)");
  }

  @Override
  public void close() {
    scans.keySet().forEach(this::close);
  }
}
