package io.sluice.datanode.rpc;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.common.thread.ThreadPool;
import io.sluice.datanode.iotdb.RequestMemory;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The threads and the memory for the calls of IoTDB senders. They are separate from those of
 * clients, because a fleet that delivers its history can occupy them for hours.
 */
record SenderResources(ThreadPoolExecutor workers, InFlightBytes inFlight, RequestMemory memory) {
  private static final int WORKERS = 16;
  private static final int WORKER_IDLE_SECONDS = 30;

  static SenderResources of(ClientServerOptions options) {
    return new SenderResources(
        ThreadPool.withQueue(
            new DefaultThreadFactory("iotdb-sender", true),
            WORKERS,
            options.connectionsMax(),
            WORKER_IDLE_SECONDS),
        new InFlightBytes(Math.max(options.frameBytesMax(), options.inFlightBytesMax() / 2)),
        RequestMemory.ofHeap());
  }
}
