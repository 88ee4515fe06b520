package io.sluice.common.sync;

import io.sluice.common.config.ByteBudget;
import io.sluice.common.config.HostPort;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.path.StoredPatterns;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * How a sink's pipes use their network link: the meaning of its {@link LinkAttributes}.
 *
 * @param priorityLinger empty if priority series wait as long as the others
 * @param zone the time zone of the budget's periods and of the schedule
 */
public record LinkPolicy(
    BacklogOrder backlogOrder,
    Optional<Linger> priorityLinger,
    Optional<ByteBudget> budget,
    RateSchedule schedule,
    ZoneId zone,
    Optional<HttpProxy> proxy) {
  public static final LinkPolicy DEFAULT = of(LinkAttributes.NONE);

  private static final int TEXT_CHARS_MAX = 10_000;
  private static final int CREDENTIAL_CHARS_MAX = 256;

  /**
   * Validates and interprets the attributes of a sink.
   *
   * @throws IllegalArgumentException with a message that names the invalid attribute
   */
  public static LinkPolicy of(LinkAttributes attributes) {
    ManagedSelection.of(attributes);
    return of(attributes, parse(attributes, SinkAttribute.TIME_ZONE, LinkPolicy::parseZone));
  }

  private static LinkPolicy of(LinkAttributes attributes, Optional<ZoneId> zone) {
    return new LinkPolicy(
        new BacklogOrder(
            parse(attributes, SinkAttribute.BACKLOG_ORDER, LinkPolicy::parseLiveFirst)
                .orElse(false),
            parse(
                    attributes,
                    SinkAttribute.PRIORITY,
                    text ->
                        StoredPatterns.interpret(parsePatterns(text, BacklogOrder.PRIORITIES_MAX)))
                .orElse(List.of())),
        parse(attributes, SinkAttribute.PRIORITY_LINGER_MS, LinkPolicy::parseLinger),
        parse(attributes, SinkAttribute.BYTE_BUDGET, ByteBudget::parse),
        parse(attributes, SinkAttribute.RATE_SCHEDULE, RateSchedule::parse)
            .orElse(RateSchedule.NONE),
        zone.orElse(ZoneOffset.UTC),
        parseProxy(attributes));
  }

  /**
   * Interprets attributes that another node has validated. If this Java runtime is too old to know
   * their time zone, UTC applies.
   */
  public static LinkPolicy ofValidated(LinkAttributes attributes) {
    try {
      return of(attributes);
    } catch (IllegalArgumentException unknownZone) {
      return of(attributes, Optional.empty());
    }
  }

  static <T> Optional<T> parse(
      LinkAttributes attributes, SinkAttribute attribute, Function<String, T> parser) {
    String text = attributes.get(attribute);
    if (text.length() > TEXT_CHARS_MAX) {
      throw attribute.invalid("it is longer than " + TEXT_CHARS_MAX + " characters");
    }
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(parser.apply(text));
    } catch (IllegalArgumentException e) {
      throw attribute.invalid(e.getMessage());
    }
  }

  private static boolean parseLiveFirst(String text) {
    if (!text.equals("live_first")) {
      throw new IllegalArgumentException(
          "'" + text + "' is not an order. Use 'in_order' or 'live_first'");
    }
    return true;
  }

  private static Linger parseLinger(String text) {
    try {
      return new Linger(Integer.parseInt(text));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("it must be a whole number from 0 to " + Linger.MS_MAX, e);
    }
  }

  static List<PathPattern> parsePatterns(String text, int patternsMax) {
    List<String> patterns = PatternList.split(text, patternsMax);
    if (patterns.contains("")) {
      throw new IllegalArgumentException("one of its paths is empty. Remove the extra comma");
    }
    return patterns.stream().map(PatternList::pattern).distinct().toList();
  }

  private static ZoneId parseZone(String text) {
    try {
      return ZoneId.of(text);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a time zone. Use a name such as 'Europe/Berlin' or 'UTC'", e);
    }
  }

  private static Optional<HttpProxy> parseProxy(LinkAttributes attributes) {
    Optional<HostPort> address = parse(attributes, SinkAttribute.PROXY, HttpProxy::parseAddress);
    String user = attributes.get(SinkAttribute.PROXY_USER);
    String password = attributes.get(SinkAttribute.PROXY_PASSWORD);
    if (user.length() > CREDENTIAL_CHARS_MAX || user.contains(":")) {
      throw SinkAttribute.PROXY_USER.invalid(
          "it must have at most " + CREDENTIAL_CHARS_MAX + " characters and no colon");
    }
    if (password.length() > CREDENTIAL_CHARS_MAX) {
      throw SinkAttribute.PROXY_PASSWORD.invalid(
          "it must have at most " + CREDENTIAL_CHARS_MAX + " characters");
    }
    if (user.isEmpty() != password.isEmpty()) {
      throw new IllegalArgumentException(
          "Specify both proxy_user and proxy_password. To use the proxy without credentials, specify only proxy_user=''.");
    }
    if (address.isEmpty() && !user.isEmpty()) {
      throw new IllegalArgumentException(
          "Attributes proxy_user and proxy_password require the attribute proxy.");
    }
    return address.map(proxy -> new HttpProxy(proxy, user, password));
  }
}
