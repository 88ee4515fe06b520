package io.sluice.common.sync;

import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The parsers of {@link SinkAttribute}. Host names are not resolved here, but for each connection.
 */
public final class SinkValues {
  private static final int PORT_MAX = 65_535;

  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}");

  private static final int NAME_CHARS_MAX = 253;
  private static final Pattern DIGITS_AND_DOTS = Pattern.compile("[0-9.]*");
  private static final Pattern NAME =
      Pattern.compile(
          "([A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?)"
              + "(\\.([A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?))*\\.?");

  private SinkValues() {}

  /** The attribute {@code ip}. */
  public static String ip(String value) {
    if (!isIpv4(value)) {
      throw new IllegalArgumentException(
          value
              + " is nonstandard IP address, only support IPv4 now."
              + (isName(value) ? " For a DNS name, use host='" + value + "'." : ""));
    }
    return value;
  }

  static boolean isIpv4(String value) {
    return IPV4.matcher(value).matches();
  }

  /** The attribute {@code host}: without the brackets that an IPv6 address may be given in. */
  static String host(String value) {
    boolean bracketed = value.startsWith("[") && value.endsWith("]");
    String host = bracketed ? value.substring(1, value.length() - 1) : value;
    if (NetUtil.isValidIpV6Address(host) || (!bracketed && isName(host))) {
      return host;
    }
    throw new IllegalArgumentException(
        "host='" + value + "' is neither a DNS name nor an IP address.");
  }

  private static boolean isName(String host) {
    boolean digitsOnly = DIGITS_AND_DOTS.matcher(host).matches();
    return digitsOnly
        ? isIpv4(host)
        : host.length() <= NAME_CHARS_MAX && NAME.matcher(host).matches();
  }

  /** The attribute {@code port}. */
  static String port(String value) {
    int port;
    try {
      port = Integer.parseInt(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "port=%s has wrong format, require for INT32.".formatted(value), e);
    }
    if (port < 1 || port > PORT_MAX) {
      throw new IllegalArgumentException(
          "port=%d is out of range, require for 1 to %d.".formatted(port, PORT_MAX));
    }
    return String.valueOf(port);
  }

  static UnaryOperator<String> flag(String name) {
    return value -> {
      if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
        throw new IllegalArgumentException(
            name + "='" + value + "' is neither 'true' nor 'false'.");
      }
      return value.toLowerCase(Locale.ROOT);
    };
  }

  static String freeDelivered(String value) {
    return FreeDelivered.ofWord(value)
        .orElseThrow(() -> SinkAttribute.FREE_DELIVERED.invalid("use 'auto', 'true' or 'false'"))
        .word();
  }

  static String rate(String value) {
    long bytesPerSecond;
    try {
      bytesPerSecond = Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "rate_limit_bytes_per_second=%s has wrong format, require for INT64.".formatted(value),
          e);
    }
    if (bytesPerSecond != 0 && bytesPerSecond < RateSchedule.BYTES_PER_SECOND_MIN) {
      throw new IllegalArgumentException(
          "rate_limit_bytes_per_second=%d is out of range, require for 0 (no limit) or at least %d."
              .formatted(bytesPerSecond, RateSchedule.BYTES_PER_SECOND_MIN));
    }
    return String.valueOf(bytesPerSecond);
  }

  static String interval(String value) {
    try {
      return String.valueOf(new HeartbeatInterval(Integer.parseInt(value)).seconds());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "heartbeat_interval_seconds=%s is invalid. Use a whole number from 1 to %d."
              .formatted(value, HeartbeatInterval.SECONDS_MAX),
          e);
    }
  }

  static String linger(String value) {
    try {
      return String.valueOf(new Linger(Integer.parseInt(value)).ms());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "linger_ms=%s is invalid. Use a whole number from 0 to %d."
              .formatted(value, Linger.MS_MAX),
          e);
    }
  }

  static String compression(String value) {
    return Compression.ofWord(value)
        .map(Compression::word)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "compression='" + value + "' is not supported. Use 'zstd', 'lz4' or 'none'."));
  }

  static String backlogOrder(String value) {
    String order = value.strip().toLowerCase(Locale.ROOT);
    return order.equals("in_order") ? "" : order;
  }
}
