package io.sluice.datanode.statement.pipe;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkAttribute;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.RateSchedule;
import io.sluice.sql.expression.Attribute;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The validated attributes of a sink in a statement; those that are absent are empty.
 *
 * @param password not part of the options, because it is stored only for IoTDB
 */
record SinkAttributes(
    Optional<String> host,
    Optional<Integer> port,
    Optional<PipeSinkChange> options,
    Optional<SecretBytes> password,
    Optional<Boolean> keepPassword) {
  private static final int CREDENTIAL_CHARS_MAX = 256;

  private static final String NAMES =
      "host, ip, port, user, password, ssl, trust_store_path, compression,"
          + " rate_limit_bytes_per_second, heartbeat_interval_seconds, linger_ms, keep_password, "
          + Stream.of(LinkAttribute.values())
              .map(LinkAttribute::key)
              .collect(Collectors.joining(", "));

  /**
   * @param formerUser the user to whom a password without a user belongs
   * @throws StatusException naming the attribute that is unknown, given twice, or has a value that
   *     a sink cannot have
   */
  static SinkAttributes of(List<Attribute> attributes, Optional<String> formerUser)
      throws StatusException {
    Optional<String> host = Optional.empty();
    Optional<Integer> port = Optional.empty();
    PipeSinkChange options = new PipeSinkChange();
    String user = null;
    String password = null;
    Optional<Boolean> keepPassword = Optional.empty();
    Set<String> given = new HashSet<>();
    for (Attribute attribute : attributes) {
      String name = attribute.name().toLowerCase(Locale.ROOT);
      String value = attribute.value();
      switch (name) {
        case "ip" -> host = Optional.of(SinkHost.ip(value));
        case "host" -> host = Optional.of(SinkHost.host(value));
        case "port" -> port = Optional.of(SinkHost.port(value));
        case "user" -> user = value;
        case "password" -> password = value;
        case "keep_password" -> keepPassword = Optional.of(flag(name, value));
        case "ssl" -> options.setTls(flag(name, value));
        case "trust_store_path" -> options.setTrustStore(value);
        case "rate_limit_bytes_per_second" -> options.setRateLimitBytesPerSecond(rate(value));
        case "heartbeat_interval_seconds" -> options.setHeartbeatIntervalSeconds(interval(value));
        case "linger_ms" -> options.setLingerMs(linger(value));
        case "compression" -> options.setCompression(compression(value));
        default -> {
          LinkAttribute link =
              LinkAttribute.ofKey(name)
                  .orElseThrow(
                      () ->
                          refused(
                              "There is No attribute %s in IoTDB pipeSink. Valid attributes: %s."
                                  .formatted(attribute.name(), NAMES)));
          options.putToLinkAttributes(name, link.normalize(value));
        }
      }
      if (!given.add(name)) {
        throw refused("Attribute " + name + " is given more than once.");
      }
      if (given.contains("ip") && given.contains("host")) {
        throw refused("Attributes ip and host are alternatives. Specify only one of them.");
      }
    }
    if (options.isSetTrustStore() && !options.isTls()) {
      throw refused("Attribute trust_store_path requires ssl='true'.");
    }
    if (keepPassword.isPresent() && password == null) {
      throw refused("Attribute keep_password requires user and password in the same statement.");
    }
    if (user == null && password != null) {
      user = formerUser.orElse(null);
    }
    if (user != null || password != null) {
      setCredentials(options, user, password);
    }
    return new SinkAttributes(
        host,
        port,
        options.equals(new PipeSinkChange()) ? Optional.empty() : Optional.of(options),
        Optional.ofNullable(password)
            .map(text -> SecretBytes.of(text.getBytes(StandardCharsets.UTF_8))),
        keepPassword);
  }

  /** Derives the key that is stored from the password, which is not passed on. */
  private static void setCredentials(PipeSinkChange options, String user, String password)
      throws StatusException {
    if (user != null && user.isEmpty() && password == null) {
      options.setUser(user);
      return;
    }
    if (user == null || user.isBlank() || password == null || password.isEmpty()) {
      throw refused(
          "Specify both user and password, and leave neither empty. To connect"
              + " without a user, specify only user=''.");
    }
    if (user.length() > CREDENTIAL_CHARS_MAX || password.length() > CREDENTIAL_CHARS_MAX) {
      throw refused(
          "Attributes user and password must not be longer than "
              + CREDENTIAL_CHARS_MAX
              + " characters each.");
    }
    options.setUser(user);
    options.setPasswordKey(PasswordKey.of(user, password).bytes().toArray());
  }

  private static boolean flag(String name, String value) throws StatusException {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw refused(name + "='" + value + "' is neither 'true' nor 'false'.");
    };
  }

  private static long rate(String value) throws StatusException {
    long bytesPerSecond;
    try {
      bytesPerSecond = Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw refused(
          "rate_limit_bytes_per_second=%s has wrong format, require for INT64.".formatted(value));
    }
    if (bytesPerSecond != 0 && bytesPerSecond < RateSchedule.BYTES_PER_SECOND_MIN) {
      throw refused(
          "rate_limit_bytes_per_second=%d is out of range, require for 0 (no limit) or at least %d."
              .formatted(bytesPerSecond, RateSchedule.BYTES_PER_SECOND_MIN));
    }
    return bytesPerSecond;
  }

  private static int interval(String value) throws StatusException {
    try {
      return new HeartbeatInterval(Integer.parseInt(value)).seconds();
    } catch (IllegalArgumentException e) {
      throw refused(
          "heartbeat_interval_seconds=%s is invalid. Use a whole number from 1 to %d."
              .formatted(value, HeartbeatInterval.SECONDS_MAX));
    }
  }

  private static int linger(String value) throws StatusException {
    try {
      return new Linger(Integer.parseInt(value)).ms();
    } catch (IllegalArgumentException e) {
      throw refused(
          "linger_ms=%s is invalid. Use a whole number from 0 to %d."
              .formatted(value, Linger.MS_MAX));
    }
  }

  private static String compression(String value) throws StatusException {
    return Compression.ofWord(value)
        .map(Compression::word)
        .orElseThrow(
            () ->
                refused(
                    "compression='" + value + "' is not supported. Use 'zstd', 'lz4' or 'none'."));
  }

  /** The attributes as SHOW PIPESINK lists them: with the user, without the key. */
  static String shown(PipeSinkInfo sink) {
    StringBuilder text = new StringBuilder();
    text.append(SinkHost.isIpv4(sink.getHost()) ? "ip='" : "host='")
        .append(sink.getHost())
        .append("',port=")
        .append(sink.getPort());
    if (sink.isSetUser()) {
      text.append(",user='").append(sink.getUser()).append('\'');
    }
    if (sink.isPasswordKept()) {
      text.append(",keep_password='true'");
    }
    if (sink.isSetTrustStore()) {
      text.append(",ssl='true'");
      if (!sink.getTrustStore().isEmpty()) {
        text.append(",trust_store_path='").append(sink.getTrustStore()).append('\'');
      }
    }
    if (sink.isSetCompression()) {
      text.append(",compression='").append(sink.getCompression()).append('\'');
    }
    if (sink.isSetRateLimitBytesPerSecond()) {
      text.append(",rate_limit_bytes_per_second=").append(sink.getRateLimitBytesPerSecond());
    }
    if (sink.isSetHeartbeatIntervalSeconds()) {
      text.append(",heartbeat_interval_seconds=").append(sink.getHeartbeatIntervalSeconds());
    }
    if (sink.isSetLingerMs()) {
      text.append(",linger_ms=").append(sink.getLingerMs());
    }
    var link = new LinkAttributes(sink.getLinkAttributes());
    return link.isEmpty() ? text.toString() : text + "," + link;
  }

  static StatusException refused(String text) {
    return new StatusException(StatusCode.PIPESINK_ERROR, text);
  }

  /** Returns the link attributes that the statement changes. */
  LinkAttributes link() {
    return new LinkAttributes(options.map(PipeSinkChange::getLinkAttributes).orElse(null));
  }
}
