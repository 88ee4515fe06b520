/**
 * MQTT: a listener for clients that publish, and a subscription to an external broker.
 *
 * <p>Nouns: {@link io.sluice.datanode.mqtt.MqttService} (the composition root), {@link
 * io.sluice.datanode.mqtt.MqttConnection} (the receiving end of one connection, with a client or a
 * broker), {@link io.sluice.datanode.mqtt.MessageQueue} (its messages that are not yet durable).
 *
 * <p>{@code PacketFramer} collects a packet, and Netty decodes it. The queue passes a batch of
 * messages to a worker, where {@code MessageWriter} parses the payloads and writes their rows
 * through the session API. The connection then acknowledges the messages. The package {@code rule}
 * says how the messages of a topic are stored, and {@code sparkplug} keeps what the births of edge
 * nodes have defined.
 *
 * <p>Invariants: the messages of a connection are written and acknowledged in order. A message that
 * can be stored is acknowledged only when it is durable. One event loop owns all state of the
 * connections and never blocks.
 *
 * <p>Reaches data only through {@code io.sluice.datanode.session}.
 */
package io.sluice.datanode.mqtt;
