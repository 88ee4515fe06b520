package io.sluice.s3;

import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP proxy that the usual environment variables name.
 *
 * @param exempt the entries of {@code NO_PROXY}
 */
record StoreProxy(Proxy proxy, Optional<Authenticator> login, List<String> exempt) {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?i)(?:http://)?(?:([^:/]*):(?!//)(.*)@)?([\\w.-]+|\\[[\\p{XDigit}:]+])(?::(\\d{1,5}))?/?");

  /** Returns the proxy for a store. The error omits the text, which may contain credentials. */
  static Optional<StoreProxy> of(Variables variables, URI store) throws IOException {
    List<String> exempt =
        List.of(variables.first("no_proxy", "NO_PROXY").orElse("").split("[,\\s]+", -1));
    // Version 0.5.0 used the proxy for HTTP with every store.
    Optional<String> text =
        variables
            .first("https_proxy", "HTTPS_PROXY")
            .filter(value -> store.getScheme().equals("https"))
            .or(() -> variables.first("http_proxy", "HTTP_PROXY"))
            .filter(value -> !isExempt(store, exempt));
    try {
      return text.map(address -> parse(address, exempt));
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "HTTPS_PROXY and HTTP_PROXY must have the form http://[USER:PASSWORD@]HOST:PORT, with %25 for a percent sign.");
    }
  }

  private static StoreProxy parse(String text, List<String> exempt) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException();
    }
    int port = parts.group(4) == null ? 80 : Integer.parseInt(parts.group(4));
    return new StoreProxy(
        new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(parts.group(3), port)),
        Optional.ofNullable(parts.group(1)).map(user -> login(user, parts.group(2))),
        exempt);
  }

  private static Authenticator login(String user, String password) {
    var credentials = new PasswordAuthentication(decoded(user), decoded(password).toCharArray());
    return new Authenticator() {
      @Override
      protected PasswordAuthentication getPasswordAuthentication() {
        return getRequestorType() == RequestorType.PROXY ? credentials : null;
      }
    };
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** At AWS, the host of a request contains the bucket and the region. */
  boolean serves(URI address) {
    return !isExempt(address, exempt);
  }

  /** An exempt domain includes its hosts. */
  private static boolean isExempt(URI address, List<String> exempt) {
    String host = "." + String.valueOf(address.getHost()).toLowerCase(Locale.ROOT);
    return exempt.stream()
        .map(entry -> "." + entry.toLowerCase(Locale.ROOT).replaceFirst("^\\*?\\.", ""))
        .anyMatch(
            domain ->
                domain.equals(".*")
                    || host.endsWith(domain)
                    || (host + ":" + address.getPort()).endsWith(domain));
  }
}
