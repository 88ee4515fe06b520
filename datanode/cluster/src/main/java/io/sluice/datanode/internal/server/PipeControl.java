package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.status.StatusException;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * This node's senders, as the ConfigNode commands them. Thread-safe; no call waits for a sender.
 */
public interface PipeControl {
  /**
   * Does one step of a pipe statement; doing it twice is doing it once.
   *
   * @param pipe the pipe as it is to be after the operation
   */
  void operate(PipeOperation operation, PipeInfo pipe) throws StatusException;

  /** Takes over the whole table; older versions than the present one are ignored. */
  void replace(PipeTable table) throws StatusException;

  /** Version of the table this node has, -1 for none. */
  long tableVersion();

  /**
   * A ConfigNode has just been heard of. When {@code currentVersion} is {@link #tableVersion()},
   * this node's table is confirmed; senders rest once that is too long ago.
   */
  void heard(long currentVersion);

  /** Health of every running pipe as seen here. */
  List<PipeReport> reports();

  /** Returns the name under which this node waits as a copy. */
  Optional<String> waitingCopy();

  /** Returns the part of a pipe's health that concerns no single region. */
  PipeReport generalReport(long pipeNumber);

  /** Pipes whose receivers have all of a region up to {@code index}, by what is known here. */
  List<Long> past(LocalRegion region, long index);

  /** Returns the content with which a pipe can repeat a region's drop; empty if there is none. */
  Optional<ByteBuffer> dropContent(LocalRegion dropped, long pipeNumber);

  /** Every feed of a pipe here, as of now; may block for the regions. */
  List<FeedDetails> details(long pipeNumber);
}
