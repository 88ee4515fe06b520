package io.sluice.datanode.http;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Session;
import java.util.Objects;

/** A complete request. It is valid only until its handler returns. */
public final class Request {
  private final RequestHead head;
  private final Session session;
  private final RequestBody body;
  private final MemoryBudget.Share responseMemory;

  Request(RequestHead head, Session session, RequestBody body, MemoryBudget.Share responseMemory) {
    this.head = head;
    this.session = session;
    this.body = body;
    this.responseMemory = responseMemory;
  }

  /** Returns the method, path, parameters and headers. */
  public RequestHead head() {
    return head;
  }

  /** Returns the client's session, which the server closes. Only for authenticated routes. */
  public Session session() {
    return Objects.requireNonNull(session, "the route is anonymous");
  }

  /** Returns an array whose first {@link #bodyLength} bytes are the decompressed body. */
  public byte[] body() {
    return body.array();
  }

  /** Returns the number of bytes in the decompressed body. */
  public int bodyLength() {
    return body.length();
  }

  /** Reserves memory for what the handler parses from the body, until the handler returns. */
  public void reserveForParsing(long bytes) throws HttpException {
    body.reserve(bytes);
  }

  /**
   * Reserves memory for a response whose size depends on the data, until it has been sent.
   *
   * @throws HttpException 400 if the response has become too large, 503 if the node lacks memory
   */
  public void reserveForResponse(long bytes) throws HttpException {
    responseMemory.reserve(bytes);
  }

  /** Like {@link #reserveForResponse}, for code that receives the rows of a query. */
  public void reserveForRows(long bytes) throws StatusException {
    try {
      reserveForResponse(bytes);
    } catch (HttpException e) {
      throw new StatusException(e.code(), e.getMessage(), e);
    }
  }

  /** Returns the most that {@link #reserveForResponse} grants in total. */
  public long responseBytesMax() {
    return responseMemory.bytesMax();
  }
}
