package io.sluice.datanode.http.console;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.CookieHeaderNames;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.LoginDelayedException;
import io.sluice.datanode.http.Authenticator;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.PasswordAuthenticator;
import io.sluice.datanode.http.PasswordAuthenticator.Credentials;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.RequestHead;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.Sessions;
import java.util.List;

/**
 * Authenticates a request by the cookie and token of an earlier login, or else by its password.
 *
 * <p>The token travels in a header, which another site cannot set. The cookie alone grants nothing,
 * which matters because browsers also send it to other ports of the same host. The token alone
 * grants nothing either, and scripts cannot read the cookie. Thread-safe.
 */
public final class CookieLogins implements Authenticator {
  private static final String TOKEN_HEADER = "X-CSRF-Token";

  private final Sessions sessions;
  private final PasswordAuthenticator byPassword;
  private final LoginStore logins;

  /** Creates an authenticator without logins. */
  public CookieLogins(Sessions sessions, MonotonicClock clock) {
    this.sessions = sessions;
    this.byPassword = new PasswordAuthenticator(sessions);
    this.logins = new LoginStore(clock);
  }

  /** Returns the routes for logging in and out. */
  public List<Route> routes() {
    return List.of(
        Route.authenticated(HttpMethod.POST, "/api/v1/login", this::begin),
        Route.anonymous(HttpMethod.POST, "/api/v1/logout", this::end));
  }

  @Override
  public Session logIn(RequestHead head) throws HttpException, StatusException {
    String token = head.headers().get(TOKEN_HEADER);
    if (token == null) {
      return byPassword.logIn(head);
    }
    Credentials login = logins.find(token, cookieValue(head)).orElseThrow(CookieLogins::ended);
    try {
      Session session = sessions.logIn(login.user(), login.password(), head.address(), head.zone());
      session.markResumed();
      return session;
    } catch (StatusException e) {
      if (e.code() != StatusCode.WRONG_PASSWORD || e.getCause() instanceof LoginDelayedException) {
        throw e;
      }
      // Further attempts with the old password would delay the user's next login.
      logins.remove(token);
      throw ended();
    }
  }

  private Response begin(Request request) throws HttpException {
    RequestHead head = request.head();
    if (head.headers().contains(TOKEN_HEADER)) {
      // The server has checked the token, and not the password that the request may carry too.
      throw HttpException.badRequest("Log in with a password and without " + TOKEN_HEADER + ".");
    }
    Credentials credentials = PasswordAuthenticator.credentials(head);
    LoginStore.Secrets secrets = logins.add(credentials);
    return Response.json(
            HttpResponseStatus.OK,
            Json.object().put("user", credentials.user()).put("csrfToken", secrets.token()))
        .with(HttpHeaderNames.SET_COOKIE, setCookie(head, secrets.cookie()));
  }

  private Response end(Request request) {
    logins.remove(request.head().headers().get(TOKEN_HEADER, ""));
    return Response.status(HttpResponseStatus.OK, StatusCode.SUCCESS, "Logged out.")
        .with(HttpHeaderNames.SET_COOKIE, setCookie(request.head(), ""));
  }

  /** An empty value deletes the cookie. Without a path, it applies to the directory of the API. */
  private static String setCookie(RequestHead head, String value) {
    DefaultCookie cookie = new DefaultCookie(cookieName(head), value);
    cookie.setHttpOnly(true);
    cookie.setSameSite(CookieHeaderNames.SameSite.Strict);
    // The origin tells whether a reverse proxy provides TLS.
    cookie.setSecure(
        head.encrypted() || head.headers().get(HttpHeaderNames.ORIGIN, "").startsWith("https:"));
    cookie.setMaxAge(value.isEmpty() ? 0 : Cookie.UNDEFINED_MAX_AGE);
    return ServerCookieEncoder.STRICT.encode(cookie);
  }

  private static String cookieValue(RequestHead head) {
    String header = head.headers().get(HttpHeaderNames.COOKIE, "");
    return ServerCookieDecoder.LAX.decodeAll(header).stream()
        .filter(cookie -> cookie.name().equals(cookieName(head)))
        .map(Cookie::value)
        .findFirst()
        .orElse("");
  }

  /** Cookies ignore ports, so the name depends on the address to keep nodes on one host apart. */
  private static String cookieName(RequestHead head) {
    return "sluice_" + Integer.toHexString(head.headers().get(HttpHeaderNames.HOST, "").hashCode());
  }

  private static StatusException ended() {
    return new StatusException(StatusCode.NOT_LOGGED_IN, "The login has ended. Log in again.");
  }
}
