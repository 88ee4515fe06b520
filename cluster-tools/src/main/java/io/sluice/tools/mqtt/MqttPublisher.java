package io.sluice.tools.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.tools.local.LocalSecrets;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A blocking MQTT 3.1.1 client that publishes with QoS 1. It never reconnects or sends a message
 * again, so its caller knows exactly which messages were acknowledged. One thread may send while
 * another calls {@link #awaitAcknowledgement}.
 */
public final class MqttPublisher implements AutoCloseable {
  private static final int CONNECT = 0x10;
  private static final int PUBLISH_QOS_1 = 0x32;
  private static final int PROTOCOL_LEVEL = 4;
  private static final int USER_PASSWORD_CLEAN_SESSION = 0xC2;
  private static final int CONNACK_ACCEPTED = 0x2002_0000;
  private static final int PUBACK = 0x4002_0000;
  private static final int PACKET_IDS = 65_535;
  private static final int ANSWER_MS_MAX = 180_000;

  private final Socket socket;
  private final DataInputStream in;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private final DataOutputStream fields = new DataOutputStream(body);
  private int sent;
  private int acknowledged;

  private MqttPublisher(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /** Connects as root, with a clean session. */
  public static MqttPublisher connect(InetSocketAddress node) throws IOException {
    return connect(node, "root", LocalSecrets.ROOT_PASSWORD);
  }

  /** Connects with a clean session. */
  public static MqttPublisher connect(InetSocketAddress node, String user, String password)
      throws IOException {
    Socket socket = new Socket(node.getAddress(), node.getPort());
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(ANSWER_MS_MAX);
      MqttPublisher publisher = new MqttPublisher(socket);
      publisher.logIn(user, password);
      return publisher;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private void logIn(String user, String password) throws IOException {
    fields.writeUTF("MQTT");
    fields.writeByte(PROTOCOL_LEVEL);
    fields.writeByte(USER_PASSWORD_CLEAN_SESSION);
    fields.writeShort(0); // No keep-alive.
    fields.writeUTF(""); // The node assigns a client ID.
    fields.writeUTF(user);
    fields.writeUTF(password);
    sendPacket(CONNECT);
    expect(CONNACK_ACCEPTED);
  }

  /** Sends a message without waiting for its acknowledgement. */
  public void send(String topic, String payload) throws IOException {
    fields.writeUTF(topic);
    fields.writeShort(1 + sent++ % PACKET_IDS);
    fields.write(payload.getBytes(UTF_8));
    sendPacket(PUBLISH_QOS_1);
  }

  /** Waits until the oldest unacknowledged message is acknowledged. */
  public void awaitAcknowledgement() throws IOException {
    expect(PUBACK | (1 + acknowledged++ % PACKET_IDS));
  }

  /** Waits until at most so many messages are unacknowledged. */
  public void awaitAllBut(int messages) throws IOException {
    while (sent - acknowledged > messages) {
      awaitAcknowledgement();
    }
  }

  private void sendPacket(int type) throws IOException {
    ByteArrayOutputStream packet = new ByteArrayOutputStream(body.size() + 5);
    packet.write(type);
    int length = body.size();
    for (; length > 0x7F; length >>= 7) {
      packet.write(length | 0x80);
    }
    packet.write(length);
    body.writeTo(packet);
    body.reset();
    packet.writeTo(socket.getOutputStream());
  }

  private void expect(int packet) throws IOException {
    int received = in.readInt();
    if (received != packet) {
      throw new IOException(
          "expected the MQTT packet %08x, but received %08x".formatted(packet, received));
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
