/**
 * Records when the node may have missed the plain MQTT messages of a series (ADR 136). The monitor
 * of {@link io.sluice.datanode.mqtt.outage.Outages} guards the state of all classes.
 */
package io.sluice.datanode.mqtt.outage;
