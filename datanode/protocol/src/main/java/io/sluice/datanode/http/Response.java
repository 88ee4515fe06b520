package io.sluice.datanode.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;

/**
 * The answer to one request. The server adds Content-Length, forbids content sniffing, and forbids
 * caching unless Cache-Control is set. A response can be sent only once.
 *
 * @param body on the heap, so that it need not be released
 */
public record Response(HttpResponseStatus status, HttpHeaders headers, ByteBuf body) {
  /** The content type of JSON. */
  public static final String JSON = "application/json";

  /** Returns a response without a body. */
  public static Response empty(HttpResponseStatus status) {
    return new Response(status, new DefaultHttpHeaders(), Unpooled.EMPTY_BUFFER);
  }

  /** Returns a response whose body is the given parts in order. They are not copied. */
  public static Response of(HttpResponseStatus status, String contentType, byte[]... parts) {
    return new Response(
            status,
            new DefaultHttpHeaders(),
            Unpooled.wrappedBuffer(Math.max(2, parts.length), parts))
        .with(HttpHeaderNames.CONTENT_TYPE, contentType);
  }

  /** Returns a response with a record, map, list or JSON tree as its body. */
  public static Response json(HttpResponseStatus status, Object value) {
    return of(status, JSON, Json.bytes(value));
  }

  /** Returns a status in the format of the REST API: {@code {"code":200,"message":"..."}}. */
  public static Response status(HttpResponseStatus status, int code, String message) {
    return json(status, Json.object().put("code", code).put("message", message));
  }

  /** Returns an error in the format of the REST API. */
  public static Response error(HttpException error) {
    return status(error.status(), error.code(), error.getMessage());
  }

  /** Returns an error as a line of text. */
  static Response textError(HttpException error) {
    byte[] line = (error.getMessage() + "\n").getBytes(UTF_8);
    return of(error.status(), "text/plain; charset=utf-8", line);
  }

  /** Adds a header and returns this response. */
  public Response with(CharSequence header, String value) {
    headers.add(header, value);
    return this;
  }
}
