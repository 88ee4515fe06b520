package io.sluice.datanode.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.Sessions;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Locale;

/**
 * Logs in with the password that a request carries: as Basic authentication, as InfluxDB's token
 * {@code user:password}, or in InfluxDB's parameters {@code u} and {@code p}.
 *
 * <p>Every request logs in, so a changed password or a dropped user takes effect at once. This is
 * cheap, because the node remembers a password that has matched the user's current verifier.
 */
public final class PasswordAuthenticator implements Authenticator {
  /** Repeats the user's name in URL encoding, so that the name can have a colon. */
  private static final String USER_HEADER = "Sluice-User";

  private final Sessions sessions;

  /** Creates an authenticator for the users of the cluster. */
  public PasswordAuthenticator(Sessions sessions) {
    this.sessions = sessions;
  }

  /** The user name and password of a request, which have not been checked. */
  public record Credentials(String user, String password) {
    @Override
    public String toString() {
      return user;
    }
  }

  @Override
  public Session logIn(RequestHead head) throws HttpException, StatusException {
    Credentials given = credentials(head);
    return sessions.logIn(given.user(), given.password(), head.address(), head.zone());
  }

  /** Returns the credentials of a request, or throws an error with status 401. */
  public static Credentials credentials(RequestHead head) throws HttpException {
    if (!head.parameter("u").isEmpty()) {
      return new Credentials(head.parameter("u"), head.parameter("p"));
    }
    String header = head.headers().get(HttpHeaderNames.AUTHORIZATION);
    if (header == null) {
      throw new HttpException(
          HttpResponseStatus.UNAUTHORIZED,
          StatusCode.NO_CREDENTIALS,
          "The request has no credentials. Use Basic authentication or the token user:password.");
    }
    String pair = userAndPassword(header);
    String named = head.headers().get(USER_HEADER);
    String user = named == null ? pair.split(":", 2)[0] : decoded(named);
    if (!pair.startsWith(user + ":")) {
      throw malformed();
    }
    return new Credentials(user, pair.substring(user.length() + 1));
  }

  private static String decoded(String user) throws HttpException {
    try {
      return URLDecoder.decode(user, UTF_8);
    } catch (IllegalArgumentException e) {
      throw malformed();
    }
  }

  private static String userAndPassword(String header) throws HttpException {
    int space = header.indexOf(' ');
    String credentials = header.substring(space + 1).strip();
    try {
      return switch (header.substring(0, Math.max(0, space)).toLowerCase(Locale.ROOT)) {
        // IoTDB's clients may omit the scheme.
        case "basic", "" -> new String(Base64.getDecoder().decode(credentials), UTF_8);
        // Netty decodes each byte of a header as one character.
        case "token", "bearer" -> new String(credentials.getBytes(ISO_8859_1), UTF_8);
        default -> throw malformed();
      };
    } catch (IllegalArgumentException e) {
      throw malformed();
    }
  }

  private static HttpException malformed() {
    return new HttpException(
        HttpResponseStatus.UNAUTHORIZED,
        StatusCode.WRONG_PASSWORD,
        "The Authorization header is malformed. Use Basic authentication or the token"
            + " user:password.");
  }
}
