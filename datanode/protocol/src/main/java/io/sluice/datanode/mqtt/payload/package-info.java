/**
 * Turns the topic and payload of an MQTT message into rows.
 *
 * <p>{@link io.sluice.datanode.mqtt.payload.PayloadParser} recognizes the format. {@code IotdbJson}
 * reads messages that name their device, {@code MappedJson} and {@code PlainJson} read all other
 * JSON and bare numbers, and the package {@code lineprotocol} reads line protocol. {@code
 * TopicPaths} derives paths from topics.
 *
 * <p>Writes nothing, and never imports Netty.
 */
package io.sluice.datanode.mqtt.payload;
