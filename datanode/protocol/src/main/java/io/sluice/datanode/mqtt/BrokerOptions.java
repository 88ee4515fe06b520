package io.sluice.datanode.mqtt;

import io.netty.handler.codec.mqtt.MqttVersion;
import io.sluice.common.config.BrokerUrl;
import io.sluice.common.config.MqttParameters;
import io.sluice.common.config.Settings;
import io.sluice.datanode.mqtt.rule.TopicFilter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the subscription to a broker.
 *
 * @param versions of the protocol, the preferred one first
 * @param topics MQTT topic filters
 * @param atBroker has an empty user name for an anonymous connection
 * @param writeUser the user who writes the messages
 */
public record BrokerOptions(
    BrokerUrl url,
    List<MqttVersion> versions,
    List<String> topics,
    String clientId,
    Account atBroker,
    String writeUser) {
  /** A user name and its password. */
  public record Account(String user, String password) {
    @Override
    public String toString() {
      return user;
    }
  }

  /**
   * Reads the settings; empty if no broker is configured.
   *
   * @param defaultClientId unique to this node, and the same after a restart
   * @throws IllegalArgumentException if a topic filter is not valid
   */
  public static Optional<BrokerOptions> of(Settings settings, String defaultClientId) {
    String clientId = settings.get(MqttParameters.BROKER_CLIENT_ID);
    return settings
        .get(MqttParameters.BROKER_URL)
        .map(
            url ->
                new BrokerOptions(
                    url,
                    versions(settings.get(MqttParameters.BROKER_VERSION)),
                    topics(settings.get(MqttParameters.BROKER_TOPICS)),
                    clientId.isEmpty() ? defaultClientId : clientId,
                    new Account(
                        settings.get(MqttParameters.BROKER_USER),
                        settings.get(MqttParameters.BROKER_PASSWORD)),
                    settings.get(MqttParameters.WRITE_USER)));
  }

  /** Returns whether no privileges limit what the messages write. */
  public boolean writesAsRoot() {
    return writeUser.equals("root");
  }

  /** Returns the filters that the topics of the delivered messages match. */
  public List<TopicFilter> filters() {
    return topics.stream().map(TopicFilter::ofSubscription).toList();
  }

  private static List<MqttVersion> versions(String text) {
    return switch (text) {
      case "5" -> List.of(MqttVersion.MQTT_5);
      case "3.1.1" -> List.of(MqttVersion.MQTT_3_1_1);
      default -> List.of(MqttVersion.MQTT_5, MqttVersion.MQTT_3_1_1);
    };
  }

  private static List<String> topics(String text) {
    List<String> filters = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    for (String filter : filters) {
      try {
        TopicFilter.ofSubscription(filter);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("mqtt_broker_topics: " + e.getMessage(), e);
      }
    }
    return filters;
  }
}
