package io.sluice.datanode.rpc;

import io.sluice.common.thread.Lane;
import io.sluice.datanode.iotdb.RequestMemory;

/**
 * The threads and the memory for the calls of IoTDB senders. They are separate from those of
 * clients, because a fleet that delivers its history can occupy them for hours.
 */
record SenderResources(Lane workers, InFlightBytes inFlight, RequestMemory memory) {
  private static final int WORKERS = 16;

  static SenderResources of(ClientServerOptions options) {
    return new SenderResources(
        Lane.of("iotdb-sender", WORKERS, options.connectionsMax()),
        new InFlightBytes(Math.max(options.frameBytesMax(), options.inFlightBytesMax() / 2)),
        RequestMemory.ofHeap());
  }
}
