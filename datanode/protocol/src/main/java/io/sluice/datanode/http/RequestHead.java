package io.sluice.datanode.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * A request without its body.
 *
 * @param path decoded, without the query string
 * @param address of the client, without a port
 * @param encrypted whether the connection uses TLS
 */
public record RequestHead(
    HttpMethod method,
    String path,
    Map<String, List<String>> parameters,
    HttpHeaders headers,
    String address,
    boolean encrypted) {

  RequestHead withParameters(Map<String, List<String>> others) {
    return new RequestHead(method, path, others, headers, address, encrypted);
  }

  /** Returns the first value of a query parameter, or the empty string. */
  public String parameter(String name) {
    return parameters.getOrDefault(name, List.of("")).get(0);
  }

  /** Returns the zone of the {@code Time-Zone} header, or that of the node. */
  public ZoneId zone() throws HttpException {
    String name = headers.get("Time-Zone", "").strip();
    try {
      return name.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw HttpException.badRequest(
          "The time zone '" + name + "' is unknown. Use a form like +01:00 or Europe/Berlin.");
    }
  }

  /**
   * Returns whether a browser sent the request on behalf of another origin. Scripts cannot change
   * either header. Browsers send {@code Sec-Fetch-Site} only over TLS or to localhost, and {@code
   * Origin} with every request other than GET and HEAD.
   */
  boolean crossOrigin() {
    String site = headers.get("Sec-Fetch-Site");
    if (site != null) {
      return !site.equals("same-origin") && !site.equals("none");
    }
    String origin = headers.get("Origin");
    String host = headers.get("Host", "");
    return origin != null
        && !origin.equalsIgnoreCase("http://" + host)
        && !origin.equalsIgnoreCase("https://" + host);
  }

  /** Omits the parameters and headers, which may contain a password. */
  @Override
  public String toString() {
    return method + " " + path + " from " + address;
  }
}
