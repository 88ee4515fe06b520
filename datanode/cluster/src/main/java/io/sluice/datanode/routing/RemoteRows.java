package io.sluice.datanode.routing;

import io.sluice.common.memory.Reservation;
import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.ScanResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.NodeRuntime;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.thrift.TException;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rows of a scan on another node. While the caller uses one block, the next one is fetched. */
final class RemoteRows implements RowBlocks {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteRows.class);
  private static final long CANCELLATION_POLL_MS = 200;

  /** A block is decoded while the frame and the answer of the next one arrive. */
  static final int BLOCK_COPIES = 3;

  private final DataNodeLocation node;
  private final InternalClients<DataNodeService.Client> clients;
  private final Executor executor;
  private final TsBlockSerde serde = new TsBlockSerde();
  private final Reservation memory;

  /** The scan's id on the other node; null when that has closed it. */
  private Long scanId;

  /** The answer with the next block; null before it is requested and after the end. */
  private CompletableFuture<ScanResp> ahead;

  /**
   * @param first the answer to openScan
   * @param memory closed with the rows
   */
  RemoteRows(
      DataNodeLocation node,
      InternalClients<DataNodeService.Client> clients,
      Executor executor,
      ScanResp first,
      Reservation memory) {
    this.memory = memory;
    this.node = node;
    this.clients = clients;
    this.executor = executor;
    this.scanId = first.isSetScanId() ? first.getScanId() : null;
    this.ahead = CompletableFuture.completedFuture(first);
  }

  @Override
  public TsBlock next() throws StatusException {
    if (ahead == null) {
      return null;
    }
    ScanResp answer = received();
    ahead = null;
    if (answer.getStatus().getCode() != StatusCode.SUCCESS) {
      scanId = null;
      throw new StatusException(answer.getStatus().getCode(), answer.getStatus().getMessage());
    }
    if (!answer.isSetScanId()) {
      scanId = null;
    }
    if (!answer.isSetBlock()) {
      return null;
    }
    long encodedBytes = answer.getBlock().length;
    memory.resize(BLOCK_COPIES * encodedBytes);
    if (scanId != null) {
      ahead = fetch(scanId);
    }
    TsBlock block = serde.deserialize(ByteBuffer.wrap(answer.getBlock()));
    memory.resize(BlockSizes.of(block) + (ahead == null ? 0 : (BLOCK_COPIES - 1) * encodedBytes));
    return block;
  }

  private ScanResp received() throws StatusException {
    try {
      while (!ahead.isDone()
          && NodeRuntime.orAfter(CANCELLATION_POLL_MS, null, ahead).join() == null) {
        new RemoteCancellation(node, clients, executor).check(scanId);
      }
      return ahead.join();
    } catch (CompletionException e) {
      scanId = null;
      ahead = null;
      if (e.getCause() instanceof StatusException failed) {
        throw failed;
      }
      throw e;
    }
  }

  private CompletableFuture<ScanResp> fetch(long scan) {
    CompletableFuture<ScanResp> answer = new CompletableFuture<>();
    Runnable task = () -> complete(answer, scan);
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      task.run(); // Then the block is read without reading ahead.
    }
    return answer;
  }

  private void complete(CompletableFuture<ScanResp> answer, long scan) {
    try {
      answer.complete(clients.call(node.getInternal(), client -> client.nextBlock(scan)));
    } catch (TException e) {
      answer.completeExceptionally(RemoteFailure.unreachable(node, e));
    } catch (RuntimeException | Error e) {
      answer.completeExceptionally(e); // The reader waits for the answer.
    }
  }

  @Override
  public void close() {
    memory.close();
    if (scanId == null) {
      return;
    }
    long scan = scanId;
    scanId = null;
    CompletableFuture<?> pending = ahead == null ? CompletableFuture.completedFuture(null) : ahead;
    ahead = null;
    Runnable closing = () -> closeThere(scan);
    pending.whenComplete(
        (answer, failure) -> {
          try {
            executor.execute(closing);
          } catch (RejectedExecutionException e) {
            closing.run();
          }
        });
  }

  private void closeThere(long scan) {
    try {
      clients.callIdempotent(node.getInternal(), client -> client.closeScan(scan));
    } catch (TException e) {
      LOG.debug("scan {} is left to be closed as idle on DataNode {}", scan, node.getId(), e);
    }
  }
}
