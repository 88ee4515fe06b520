/**
 * Sparkplug B, as a host application that stores the metrics of edge nodes.
 *
 * <p>{@link io.sluice.datanode.mqtt.sparkplug.SparkplugReader} decodes a message, lets the package
 * {@code core} decide what it means, and makes rows. {@link
 * io.sluice.datanode.mqtt.sparkplug.SparkplugHost} owns the state of all edge nodes, and {@code
 * SparkplugJournal} keeps that state across restarts.
 *
 * <p>Invariant: the rows of a message are durable before the state that it leads to, and that state
 * is durable before the message is acknowledged.
 *
 * <p>Writes no rows, and never imports Netty.
 */
package io.sluice.datanode.mqtt.sparkplug;
