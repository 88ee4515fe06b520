package io.sluice.common.config;

import static io.sluice.common.config.Parameter.ConfFile.COMMON;
import static io.sluice.common.config.Parameter.Reload.AT_RESTART;

import java.util.List;
import java.util.Optional;

/** The MQTT listener of a DataNode, and its subscription to a broker. */
public final class MqttParameters {
  public static final Parameter<Boolean> ENABLED =
      of(
          "enable_mqtt_service",
          Parameter.flag(),
          "false",
          "Whether the DataNode accepts MQTT clients and stores what they publish.");
  public static final Parameter<String> HOST =
      of(
          "mqtt_host",
          Parameter.requiredText("an IP address or a host name"),
          "127.0.0.1",
          "The address on which the DataNode listens for MQTT clients. 0.0.0.0 means all"
              + " addresses.");
  public static final Parameter<Integer> PORT =
      of("mqtt_port", Parameter.integer(1, 65_535), "1883", "The port for MQTT clients.");
  public static final Parameter<Integer> HANDLERS =
      of(
          "mqtt_handler_pool_size",
          Parameter.integer(1, 1_024),
          "64",
          "The number of MQTT connections whose messages are written at the same time. These"
              + " writes share a disk sync, so a small value limits the throughput.");
  public static final Parameter<Integer> SYNC_WINDOW_MS =
      of(
          "mqtt_sync_window_in_ms",
          Parameter.integer(0, 2_000),
          "250",
          "The longest time for which an MQTT or OPC UA message waits to share a disk sync with others. A longer"
              + " window spares flash storage. With 0, no message waits and no wear is reported.");
  public static final Parameter<String> FORMAT =
      of(
          "mqtt_payload_formatter",
          Parameter.oneOf("auto", "json", "line"),
          "auto",
          "The format of MQTT messages. json accepts IoTDB's JSON, plain JSON and bare numbers,"
              + " line accepts line protocol, and auto accepts all of them.");
  public static final Parameter<Integer> MESSAGE_BYTES_MAX =
      of(
          "mqtt_max_message_size",
          Parameter.integer(1_024, 16 << 20),
          "1048576",
          "The maximum size of an MQTT message with its topic, in bytes.");
  public static final Parameter<String> PATH_PREFIX =
      of(
          "mqtt_path_prefix",
          Parameter.requiredText("root or a path below it"),
          "root",
          "The path to which the levels of an MQTT topic are appended. With root, the first level"
              + " names the database.");
  public static final Parameter<Boolean> CONFINED =
      of(
          "mqtt_confine_to_prefix",
          Parameter.flag(),
          "false",
          "Whether a message may write only below mqtt_path_prefix and the path of its own topic,"
              + " whatever its format. A subscription to a broker that writes as root is always confined.");

  public static final Parameter<Optional<BrokerUrl>> BROKER_URL =
      of(
          "mqtt_broker_url",
          BrokerUrl.OPTIONAL,
          "",
          "An MQTT broker to which the DataNode subscribes. If empty, it subscribes to none."
              + " This does not need enable_mqtt_service.");
  public static final Parameter<String> BROKER_VERSION =
      of(
          "mqtt_broker_protocol_version",
          Parameter.oneOf("auto", "5", "3.1.1"),
          "auto",
          "The version of MQTT for the subscription. auto uses 5, or 3.1.1 if the broker does not accept that.");
  public static final Parameter<String> BROKER_TOPICS =
      of(
          "mqtt_broker_topics",
          Parameter.requiredText("topic filters, separated by commas"),
          "#",
          "The topics whose messages the DataNode receives from the broker and stores. To write as root,"
              + " a filter that begins with a wildcard needs a mqtt_path_prefix below root.");
  public static final Parameter<String> BROKER_CLIENT_ID =
      of(
          "mqtt_broker_client_id",
          Parameter.text(""),
          "",
          "The client ID of the persistent session at the broker. It must differ between"
              + " DataNodes. If empty, it is derived from the IDs of the cluster and the node.");
  public static final Parameter<String> BROKER_USER =
      of(
          "mqtt_broker_user",
          Parameter.text(""),
          "",
          "The user name at the broker. If empty, the DataNode connects anonymously.");
  public static final Parameter<String> BROKER_PASSWORD =
      of("mqtt_broker_password", Parameter.secretText(), "", "The password of mqtt_broker_user.");
  public static final Parameter<String> WRITE_USER =
      of(
          "mqtt_broker_write_user",
          Parameter.requiredText("the name of a Sluice user"),
          "root",
          "The Sluice user with whose privileges the messages from the broker are written.");
  public static final Parameter<String> WRITE_PASSWORD =
      of(
          "mqtt_broker_write_password",
          Parameter.secretText(),
          "root",
          "Not used. The node needs no password to write as mqtt_broker_write_user.");

  static final List<Parameter<?>> ALL =
      List.of(
          ENABLED,
          HOST,
          PORT,
          HANDLERS,
          SYNC_WINDOW_MS,
          FORMAT,
          MESSAGE_BYTES_MAX,
          PATH_PREFIX,
          CONFINED,
          BROKER_URL,
          BROKER_VERSION,
          BROKER_TOPICS,
          BROKER_CLIENT_ID,
          BROKER_USER,
          BROKER_PASSWORD,
          WRITE_USER,
          WRITE_PASSWORD);

  private MqttParameters() {}

  private static <T> Parameter<T> of(
      String key, Parameter.ValueType<T> type, String defaultText, String meaning) {
    return new Parameter<>(key, COMMON, type, defaultText, AT_RESTART, meaning);
  }
}
