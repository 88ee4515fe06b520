package io.sluice.datanode.statement.pipe;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.sync.SinkValues;
import io.sluice.sql.expression.Attribute;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The validated attributes of a sink in a statement. */
record SinkAttributes(Map<SinkAttribute, String> texts) {
  private static final int CREDENTIAL_CHARS_MAX = 256;

  /**
   * Parses the attributes of a statement.
   *
   * @param formerUser the user to whom a password without a user belongs
   * @throws StatusException naming the attribute that is unknown, repeated or invalid
   */
  static SinkAttributes of(List<Attribute> attributes, Optional<String> formerUser)
      throws StatusException {
    Map<SinkAttribute, String> texts = new EnumMap<>(SinkAttribute.class);
    Set<String> names = new HashSet<>();
    for (Attribute attribute : attributes) {
      String name = attribute.name().toLowerCase(Locale.ROOT);
      SinkAttribute known = SinkAttribute.ofKey(name).orElseThrow(() -> unknown(attribute.name()));
      try {
        texts.put(
            known,
            name.equals(SinkAttribute.IP)
                ? SinkValues.ip(attribute.value())
                : known.parse(attribute.value()));
      } catch (IllegalArgumentException e) {
        throw refused(e.getMessage());
      }
      if (!names.add(name)) {
        throw refused("Attribute " + name + " is given more than once.");
      }
      if (texts.size() < names.size()) {
        throw refused("Attributes ip and host are alternatives. Specify only one of them.");
      }
    }
    if (texts.containsKey(SinkAttribute.TRUST_STORE_PATH)
        && !Boolean.parseBoolean(texts.get(SinkAttribute.SSL))) {
      throw refused("Attribute trust_store_path requires ssl='true'.");
    }
    if (texts.containsKey(SinkAttribute.PASSWORD)) {
      formerUser.ifPresent(user -> texts.putIfAbsent(SinkAttribute.USER, user));
    } else if (texts.containsKey(SinkAttribute.KEEP_PASSWORD)) {
      throw refused("Attribute keep_password requires user and password in the same statement.");
    }
    checkCredentials(texts.getOrDefault(SinkAttribute.USER, ""), texts.get(SinkAttribute.PASSWORD));
    return new SinkAttributes(texts);
  }

  private static StatusException unknown(String name) {
    String valid =
        Stream.of(SinkAttribute.values())
            .map(
                each ->
                    each == SinkAttribute.HOST ? each.key() + ", " + SinkAttribute.IP : each.key())
            .collect(Collectors.joining(", "));
    return refused(
        "There is No attribute %s in IoTDB pipeSink. Valid attributes: %s.".formatted(name, valid));
  }

  private static void checkCredentials(String user, String password) throws StatusException {
    if (user.isEmpty() && password == null) {
      return;
    }
    if (user.isBlank() || password == null || password.isEmpty()) {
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
  }

  static StatusException refused(String text) {
    return new StatusException(StatusCode.PIPESINK_ERROR, text);
  }

  Optional<String> get(SinkAttribute attribute) {
    return Optional.ofNullable(texts.get(attribute));
  }

  /** Repeats the ConfigNode's check, because an older leader would silently drop the values. */
  void require(ClusterFeatures features) throws StatusException {
    for (Map.Entry<SinkAttribute, String> text : texts.entrySet()) {
      Optional<Feature> needed = text.getKey().featureOf(text.getValue());
      if (needed.isPresent()) {
        features.require(needed.get());
      }
    }
  }

  /** Returns the link attributes that the statement changes. */
  LinkAttributes link() {
    return new LinkAttributes(
        texts.keySet().stream()
            .filter(each -> !each.is(SinkAttribute.Trait.FIELD))
            .collect(Collectors.toMap(SinkAttribute::key, texts::get)));
  }

  @Override
  public String toString() {
    return SinkAttribute.shown(texts);
  }
}
