/**
 * The rules that say, by topic filter, how MQTT messages are stored.
 *
 * <p>{@link io.sluice.datanode.mqtt.rule.Rules#parse} reads the text of the rules file, and {@link
 * io.sluice.datanode.mqtt.rule.Rules#match} returns the first {@link
 * io.sluice.datanode.mqtt.rule.Rule} for a topic. A rule's {@link
 * io.sluice.datanode.mqtt.rule.Mapping} describes the paths, timestamps and types of its values.
 *
 * <p>All classes are immutable. The package reads neither files nor payloads.
 */
package io.sluice.datanode.mqtt.rule;
