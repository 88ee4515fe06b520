package io.sluice.datanode.http;

/**
 * The address and limits of the HTTP port.
 *
 * @param port 0 selects a free one
 * @param bodyBytesMax of one request, before and after decompression
 * @param requestMemoryBytes for all request bodies and their parsed JSON together
 * @param responseMemoryBytes for all query results together; one result may use half of it
 * @param stallMs how long a client may make no progress with a request or response
 * @param idleMs how long a connection stays open between requests
 */
public record HttpOptions(
    String host,
    int port,
    int connectionsMax,
    int bodyBytesMax,
    long requestMemoryBytes,
    long responseMemoryBytes,
    long stallMs,
    long idleMs) {

  /** Returns the usual limits for the heap of this process. */
  public static HttpOptions defaults(String host, int port, int bodyBytesMax) {
    long heapBytes = Runtime.getRuntime().maxMemory();
    return new HttpOptions(
        host,
        port,
        1_000,
        bodyBytesMax,
        Math.max(2L * bodyBytesMax, heapBytes / 8),
        Math.min(heapBytes / 8, 512 << 20),
        15_000,
        120_000);
  }
}
