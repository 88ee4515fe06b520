package io.sluice.datanode.mqtt;

import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttConnectVariableHeader;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageIdAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttProperties.StringProperty;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodes.PubAck;
import io.netty.handler.codec.mqtt.MqttReasonCodes.UnsubAck;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import io.netty.handler.codec.mqtt.MqttSubAckPayload;
import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.write.WriteOutcome;
import java.util.Collections;

/** Builds the packets for one client, as its protocol version and CONNECT packet require. */
final class ClientReplies {
  private static final int REASON_CHARS_MAX = 300;

  /** Holds any packet with a reason string. */
  private static final int PACKET_WITH_REASON_BYTES = 1_024;

  private final MqttConnectVariableHeader connect;

  /** The reasons for refusing a CONNECT packet, with their codes in MQTT 3.1.1 and in MQTT 5. */
  enum Refusal {
    BAD_ID(0x02, 0x85),
    UNAVAILABLE(0x03, 0x88),
    BAD_PASSWORD(0x04, 0x86),
    NOT_AUTHORIZED(0x05, 0x87),
    BAD_METHOD(0x05, 0x8C);

    private final byte returnCode;
    private final byte reasonCode;

    Refusal(int returnCode, int reasonCode) {
      this.returnCode = (byte) returnCode;
      this.reasonCode = (byte) reasonCode;
    }
  }

  ClientReplies(MqttConnectVariableHeader connect) {
    this.connect = connect;
  }

  /** Returns whether the client speaks MQTT 5, whose acknowledgements can report errors. */
  boolean hasReasons() {
    return connect.version() == MqttVersion.MQTT_5.protocolLevel();
  }

  /** Returns whether the client wants its session to outlive the connection. */
  boolean keepsSession() {
    return hasReasons()
        ? property(MqttProperties.SESSION_EXPIRY_INTERVAL, 0) != 0
        : !connect.isCleanSession();
  }

  boolean asksForExtendedAuthentication() {
    return connect.properties().getProperty(MqttProperties.AUTHENTICATION_METHOD) != null;
  }

  private long property(int id, long absent) {
    return connect.properties().getProperty(id) instanceof IntegerProperty property
        ? Integer.toUnsignedLong(property.value())
        : absent;
  }

  /**
   * Returns the CONNACK packet of a successful login.
   *
   * @param assignedId null if the client chose its ID
   */
  MqttMessage accept(boolean resumed, String assignedId, int messageBytesMax) {
    MqttProperties properties = new MqttProperties();
    properties.add(new IntegerProperty(MqttProperties.MAXIMUM_PACKET_SIZE, messageBytesMax));
    if (assignedId != null) {
      properties.add(new StringProperty(MqttProperties.ASSIGNED_CLIENT_IDENTIFIER, assignedId));
    }
    return MqttMessageBuilders.connAck()
        .returnCode(MqttConnectReturnCode.CONNECTION_ACCEPTED)
        .sessionPresent(resumed)
        .properties(properties)
        .build();
  }

  MqttMessage refuse(Refusal refusal, String cause) {
    return MqttMessageBuilders.connAck()
        .returnCode(
            MqttConnectReturnCode.valueOf(hasReasons() ? refusal.reasonCode : refusal.returnCode))
        .properties(reason(cause))
        .build();
  }

  MqttMessage refuse(MqttSubscribeMessage subscribe) {
    int filters = subscribe.payload().topicSubscriptions().size();
    return new MqttSubAckMessage(
        new MqttFixedHeader(MqttMessageType.SUBACK, false, MqttQoS.AT_MOST_ONCE, false, 0),
        new MqttMessageIdAndPropertiesVariableHeader(
            subscribe.variableHeader().messageId(),
            reason("Sluice stores messages and does not forward them")),
        new MqttSubAckPayload(Collections.nCopies(filters, MqttQoS.FAILURE.value())));
  }

  static MqttMessage confirm(MqttUnsubscribeMessage unsubscribe) {
    MqttMessageBuilders.UnsubAckBuilder reply =
        MqttMessageBuilders.unsubAck().packetId(unsubscribe.variableHeader().messageId());
    unsubscribe
        .payload()
        .topics()
        .forEach(filter -> reply.addReasonCode(UnsubAck.NO_SUBSCRIPTION_EXISTED.byteValue()));
    return reply.build();
  }

  MqttMessage disconnect(Fault fault, String cause) {
    return MqttMessageBuilders.disconnect()
        .reasonCode(fault.reasonCode())
        .properties(reason(cause))
        .build();
  }

  /** Returns the reason code for a message that was rejected. */
  static byte reasonCode(WriteOutcome rejection) {
    PubAck reason =
        switch (rejection.code()) {
          case StatusCode.NO_PERMISSION -> PubAck.NOT_AUTHORIZED;
          case StatusCode.SERIES_LIMIT -> PubAck.QUOTA_EXCEEDED;
          case StatusCode.ILLEGAL_PARAMETER -> PubAck.PAYLOAD_FORMAT_INVALID;
          default -> PubAck.IMPLEMENTATION_SPECIFIC_ERROR;
        };
    return reason.byteValue();
  }

  /** Returns properties with a reason string, unless the client does not accept one. */
  MqttProperties reason(String text) {
    if (property(MqttProperties.REQUEST_PROBLEM_INFORMATION, 1) == 0
        || property(MqttProperties.MAXIMUM_PACKET_SIZE, Long.MAX_VALUE)
            < PACKET_WITH_REASON_BYTES) {
      return MqttProperties.NO_PROPERTIES;
    }
    MqttProperties properties = new MqttProperties();
    properties.add(
        new StringProperty(MqttProperties.REASON_STRING, LogText.sanitize(text, REASON_CHARS_MAX)));
    return properties;
  }
}
