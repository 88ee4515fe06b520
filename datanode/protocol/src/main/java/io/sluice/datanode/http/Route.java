package io.sluice.datanode.http;

import io.netty.handler.codec.http.HttpMethod;
import io.sluice.common.status.StatusException;
import java.util.function.Function;

/**
 * A method and path with their handler. A route for GET also answers HEAD, and must not change
 * anything.
 *
 * @param path matches exactly; if it ends in {@code /*}, it matches every path below
 * @param authenticated whether the client must log in, so that {@link Request#session} is available
 * @param needsPassword whether the route takes a password or asks the user for one
 * @param errors formats every failure of a request for this route
 */
public record Route(
    HttpMethod method,
    String path,
    boolean authenticated,
    boolean needsPassword,
    Workload workload,
    Handler handler,
    Function<HttpException, Response> errors) {

  /** Answers requests on a worker thread. It may block, and it must be thread-safe. */
  @FunctionalInterface
  public interface Handler {
    /** Returns the response. A {@link StatusException} is converted by {@link HttpException#of}. */
    Response handle(Request request) throws HttpException, StatusException;
  }

  /** Returns a route that requires a login, and whose requests count as queries. */
  public static Route authenticated(HttpMethod method, String path, Handler handler) {
    return new Route(method, path, true, true, Workload.QUERY, handler, Response::error);
  }

  /** Returns a route that needs no login. Its request bodies are limited to a few kilobytes. */
  public static Route anonymous(HttpMethod method, String path, Handler handler) {
    return new Route(method, path, false, false, Workload.ANONYMOUS, handler, Response::error);
  }

  /**
   * Returns the route of a page with a login form. It is served only where a login is possible, and
   * its errors are plain text.
   */
  public static Route ofLoginPage(String path, Handler handler) {
    return new Route(
        HttpMethod.GET, path, false, true, Workload.ANONYMOUS, handler, Response::textError);
  }

  /** Returns the route of a {@linkplain #link link}, whose errors are plain text. */
  public static Route ofLink(String path, Handler handler) {
    return new Route(HttpMethod.GET, path, true, true, Workload.LINK, handler, Response::textError);
  }

  /** Returns this route with another format of errors than {@link Response#error}. */
  public Route withErrors(Function<HttpException, Response> format) {
    return new Route(method, path, authenticated, needsPassword, workload, handler, format);
  }

  /** Returns this route with the workers of another kind of request. */
  public Route withWorkload(Workload kind) {
    return new Route(method, path, authenticated, needsPassword, kind, handler, errors);
  }

  /**
   * Returns whether users paste the URL into other programs. These wait for a Basic challenge, and
   * the URL must not contain a password. The answer to HEAD has no length, so the handler need not
   * compute the body.
   */
  boolean link() {
    return workload == Workload.LINK;
  }

  boolean matches(String requested) {
    return path.endsWith("/*")
        ? requested.regionMatches(0, path, 0, path.length() - 1)
        : requested.equals(path);
  }
}
