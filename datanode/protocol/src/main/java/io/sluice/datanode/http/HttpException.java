package io.sluice.datanode.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.access.LoginDelayedException;
import io.sluice.datanode.write.WriteOutcome;

/** A failed request, with the HTTP status, the status code and the message for the client. */
public final class HttpException extends Exception {
  private final transient HttpResponseStatus status;
  private final int code;

  /** Creates an error whose {@code code} is one of {@link StatusCode}. */
  public HttpException(HttpResponseStatus status, int code, String message) {
    super(message);
    this.status = status;
    this.code = code;
  }

  /** Creates an error that the client caused with an invalid request. */
  public HttpException(HttpResponseStatus status, String message) {
    this(status, StatusCode.ILLEGAL_PARAMETER, message);
  }

  /** Returns an error with status 400. */
  public static HttpException badRequest(String message) {
    return new HttpException(HttpResponseStatus.BAD_REQUEST, message);
  }

  /** Returns an error with status 503, after which clients retry. */
  public static HttpException overloaded(String message) {
    return new HttpException(
        HttpResponseStatus.SERVICE_UNAVAILABLE, StatusCode.WRITE_REJECTED, message);
  }

  /** Converts an error of the session API. */
  public static HttpException of(StatusException cause) {
    return cause.getCause() instanceof LoginDelayedException
        ? new HttpException(HttpResponseStatus.TOO_MANY_REQUESTS, cause.code(), cause.getMessage())
        : of(WriteOutcome.refused(cause));
  }

  /** Converts a failure to status 503 if a retry can help, and to 401, 403 or 400 otherwise. */
  public static HttpException of(WriteOutcome failure) {
    HttpResponseStatus status =
        switch (failure.code()) {
          case StatusCode.WRONG_PASSWORD, StatusCode.NOT_LOGGED_IN ->
              HttpResponseStatus.UNAUTHORIZED;
          case StatusCode.NO_PERMISSION -> HttpResponseStatus.FORBIDDEN;
          default ->
              failure.worthRetrying()
                  ? HttpResponseStatus.SERVICE_UNAVAILABLE
                  : HttpResponseStatus.BAD_REQUEST;
        };
    return new HttpException(status, failure.code(), failure.text());
  }

  /** Returns the status of the HTTP response. */
  public HttpResponseStatus status() {
    return status;
  }

  /** Returns one of {@link StatusCode}. */
  public int code() {
    return code;
  }
}
