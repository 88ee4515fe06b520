package io.sluice.common.sync;

import io.sluice.common.config.HostPort;
import java.util.regex.Pattern;

/**
 * An HTTP proxy through which a sink's connections are tunneled.
 *
 * @param user empty if the proxy needs no credentials
 */
public record HttpProxy(HostPort address, String user, String password) {
  private static final Pattern HOST =
      Pattern.compile(
          "[A-Za-z0-9_][A-Za-z0-9_.-]{0,252}|[0-9A-Fa-f.]*:[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*");

  /**
   * Parses {@code host:port}. The error does not repeat the text, which may be a URL with a
   * password.
   */
  static HostPort parseAddress(String text) {
    String advice =
        "it is not a host and a port. Use a value such as 'proxy.example.com:3128', and specify credentials as proxy_user and proxy_password";
    HostPort address;
    try {
      address = HostPort.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(advice);
    }
    if (!HOST.matcher(address.host()).matches()) {
      throw new IllegalArgumentException(advice);
    }
    return address;
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
