package io.sluice.datanode.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.rpc.PortSecurity;
import io.sluice.datanode.session.Session;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request with the session and memory that it holds. It passes between the event loop and a
 * worker, and only one of them uses it at a time.
 */
final class Exchange implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
  private static final int ANONYMOUS_BODY_BYTES_MAX = 4 << 10;
  private static final String RETRY_AFTER_SECONDS = "5";

  /**
   * Links whose clients have given up would otherwise delay the others for many minutes. With the
   * minute that a link may run, this stays below the 100 seconds that Excel and Power BI wait.
   */
  private static final int LINK_WAIT_SECONDS_MAX = 30;

  private final HttpServer.Shared server;
  private final String address;
  private final MemoryBudget.Share responseMemory;
  private RequestHead head;
  private Route route;
  private RequestBody body;
  private boolean gzip;
  private Session session;
  private final long arrivedMs;

  Exchange(HttpServer.Shared server, String address) {
    this.server = server;
    this.address = address;
    this.arrivedMs = server.clock().nowMs();
    this.responseMemory = server.responseMemory().new Share();
  }

  /** Finds the route, and rejects what can be rejected without a login and without the body. */
  void begin(HttpRequest request, InetAddress peer, boolean encrypted) throws HttpException {
    checkDecoded(request.decoderResult());
    try {
      QueryStringDecoder uri = decoder(request.uri());
      head =
          new RequestHead(
              request.method(), uri.path(), Map.of(), request.headers(), address, encrypted);
      route = server.router().find(head);
      if (route.link()) {
        // curl and some spreadsheets send the letters of a pasted name without percent escapes.
        uri = decoder(new String(request.uri().getBytes(ISO_8859_1), UTF_8));
      }
      head = head.withParameters(uri.parameters());
    } catch (IllegalArgumentException e) {
      throw HttpException.badRequest(
          "The URI contains an invalid percent escape. Write a percent sign as %25.");
    }
    if (route.link()) {
      checkLink();
      responseMemory.markAsDownload();
    }
    requireTls(peer, encrypted);
    if ((route.authenticated() || !route.method().equals(HttpMethod.GET)) && head.crossOrigin()) {
      throw new HttpException(
          HttpResponseStatus.FORBIDDEN,
          StatusCode.NO_PERMISSION,
          "A browser sent this request on behalf of another site, which is not allowed."
              + (route.link() ? " Paste the link into the address bar instead." : ""));
    }
    gzip = isGzip(request.headers().get(HttpHeaderNames.CONTENT_ENCODING, ""));
    body =
        new RequestBody(
            server.requestMemory().new Share(),
            route.authenticated() ? server.options().bodyBytesMax() : ANONYMOUS_BODY_BYTES_MAX,
            HttpUtil.getContentLength(request, -1L));
  }

  private void requireTls(InetAddress peer, boolean encrypted) throws HttpException {
    PortSecurity port = server.security().get();
    if (!encrypted && !port.plainClients()) {
      throw new HttpException(
          HttpResponseStatus.FORBIDDEN, "This port accepts only TLS. Use https:// in the URL.");
    }
    Optional<String> refusal =
        route.needsPassword() ? port.passwordRefusal(peer, encrypted) : Optional.empty();
    if (refusal.isPresent()) {
      // A redirect would loop behind a reverse proxy that terminates TLS.
      throw new HttpException(
          HttpResponseStatus.FORBIDDEN, "Use https:// in the URL. " + refusal.get());
    }
  }

  private static QueryStringDecoder decoder(String uri) {
    return QueryStringDecoder.builder().semicolonIsNormalChar(true).build(uri);
  }

  private void checkLink() throws HttpException {
    if (head.parameters().containsKey("u") || head.parameters().containsKey("p")) {
      throw HttpException.badRequest(
          "A link must not contain a user or password. Remove u and p, and log in with Basic"
              + " authentication.");
    }
  }

  static void checkDecoded(DecoderResult result) throws HttpException {
    if (result.cause() instanceof TooLongHttpLineException) {
      throw new HttpException(
          HttpResponseStatus.REQUEST_URI_TOO_LONG,
          "The request line exceeds the limit of " + HttpServer.HEAD_BYTES_MAX + " bytes.");
    }
    if (result.cause() instanceof TooLongHttpHeaderException) {
      throw new HttpException(
          HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
          "The headers exceed the limit of " + HttpServer.HEAD_BYTES_MAX + " bytes.");
    }
    if (result.isFailure()) {
      // The decoder's message may quote a header with a password.
      throw HttpException.badRequest(
          "The request line, a header or a chunk is not valid HTTP/1.1.");
    }
  }

  private static boolean isGzip(String encoding) throws HttpException {
    return switch (encoding.toLowerCase(Locale.ROOT)) {
      case "", "identity" -> false;
      case "gzip", "x-gzip" -> true;
      default ->
          throw new HttpException(
              HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE,
              "The Content-Encoding '" + encoding + "' is not supported. Use gzip or identity.");
    };
  }

  RequestHead head() {
    return head;
  }

  /** Returns the route, or null if none was found. */
  Route route() {
    return route;
  }

  void setSession(Session session) {
    this.session = session;
  }

  void append(ByteBuf content) throws HttpException {
    body.append(content);
  }

  /** Runs the handler, and releases the session and the body. Blocks. */
  Response run() {
    try {
      if (route.link() && server.clock().nowMs() - arrivedMs > LINK_WAIT_SECONDS_MAX * 1_000L) {
        throw HttpException.overloaded(
            "The link has waited for others for more than %d seconds. Request it again later."
                .formatted(LINK_WAIT_SECONDS_MAX));
      }
      if (gzip && body.length() > 0) {
        body.gunzip();
      }
      return route.handler().handle(new Request(head, session, body, responseMemory));
    } catch (Throwable e) {
      return failure(e);
    } finally {
      releaseRequest();
    }
  }

  /** Logs a failure and returns its response. */
  Response failure(Throwable cause) {
    HttpException error = asHttpException(cause);
    // The clients of links ask without credentials first, which is no failure.
    if (!isLink() || error.code() != StatusCode.NO_CREDENTIALS) {
      server.log().failed(route, address, error);
    }
    Response response = route == null ? Response.error(error) : route.errors().apply(error);
    return switch (response.status().code()) {
      // A challenge for Basic makes browsers prompt for a password and then cache it.
      case 401 ->
          response.with(
              HttpHeaderNames.WWW_AUTHENTICATE,
              isLink() && error.code() != StatusCode.NOT_LOGGED_IN
                  ? "Basic realm=\"Sluice\", charset=\"UTF-8\""
                  : "Token realm=\"Sluice\"");
      case 405 -> response.with(HttpHeaderNames.ALLOW, server.router().allowedMethods(head.path()));
      case 429, 503 -> response.with(HttpHeaderNames.RETRY_AFTER, RETRY_AFTER_SECONDS);
      default -> response;
    };
  }

  private boolean isLink() {
    return route != null && route.link();
  }

  /** Returns whether the body of the response has the length that GET would return. */
  boolean knowsLength() {
    return !isLink() || !head.method().equals(HttpMethod.HEAD);
  }

  private HttpException asHttpException(Throwable cause) {
    if (cause instanceof HttpException error) {
      return error;
    }
    if (cause instanceof StatusException error) {
      return HttpException.of(error);
    }
    LOG.error("An HTTP request from {} failed unexpectedly", address, cause);
    return new HttpException(
        HttpResponseStatus.INTERNAL_SERVER_ERROR,
        StatusCode.INTERNAL_ERROR,
        "The request failed because of an internal error. See the log of the DataNode.");
  }

  void releaseRequest() {
    if (session != null) {
      session.close();
    }
    if (body != null) {
      body.close();
    }
  }

  @Override
  public void close() {
    releaseRequest();
    responseMemory.close();
  }
}
