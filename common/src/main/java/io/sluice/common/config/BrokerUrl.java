package io.sluice.common.config;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of an MQTT broker. */
public record BrokerUrl(boolean tls, String host, int port) {
  private static final int PLAIN_PORT = 1883;
  private static final int TLS_PORT = 8883;

  /** Unlike {@code java.net.URI}, accepts the underscores that container names often have. */
  private static final Pattern URL =
      Pattern.compile("(mqtts?|tcp|ssl)://([\\w.-]+|\\[[\\da-f:.]+])(?::(\\d{1,5}))?/?");

  /** The type of a parameter that holds a URL or is empty. */
  static final Parameter.ValueType<Optional<BrokerUrl>> OPTIONAL =
      new Parameter.ValueType<>() {
        @Override
        public String name() {
          return "String";
        }

        @Override
        public String range() {
          return "mqtt://host[:port] or mqtts://host[:port]";
        }

        @Override
        public Optional<BrokerUrl> parse(String text) {
          if (text.isEmpty()) {
            return Optional.empty();
          }
          Matcher url = URL.matcher(text.toLowerCase(Locale.ROOT));
          if (!url.matches()) {
            // The text is not repeated, because it could contain a password.
            throw new IllegalArgumentException("must have the form " + range());
          }
          boolean tls = url.group(1).equals("mqtts") || url.group(1).equals("ssl");
          int port = tls ? TLS_PORT : PLAIN_PORT;
          if (url.group(3) != null) {
            port = Parameter.integer(1, 65_535).parse(url.group(3));
          }
          return Optional.of(new BrokerUrl(tls, url.group(2), port));
        }
      };

  @Override
  public String toString() {
    return (tls ? "mqtts://" : "mqtt://") + host + ":" + port;
  }
}
