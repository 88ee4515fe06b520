package io.sluice.datanode.mqtt;

import io.netty.handler.codec.mqtt.MqttReasonCodes.Disconnect;

/** The reasons for which this node closes an MQTT connection. */
enum Fault {
  LOGIN(Disconnect.NOT_AUTHORIZED),
  PROTOCOL(Disconnect.PROTOCOL_ERROR),
  TOO_LARGE(Disconnect.PACKET_TOO_LARGE),
  TIMEOUT(Disconnect.KEEP_ALIVE_TIMEOUT),
  UNAVAILABLE(Disconnect.SERVER_BUSY),
  REJECTED_MESSAGE(Disconnect.PAYLOAD_FORMAT_INVALID),
  TAKEN_OVER(Disconnect.SESSION_TAKEN_OVER);

  private final Disconnect reason;

  Fault(Disconnect reason) {
    this.reason = reason;
  }

  /** Returns the reason code of MQTT 5's DISCONNECT packet. */
  byte reasonCode() {
    return reason.byteValue();
  }
}
