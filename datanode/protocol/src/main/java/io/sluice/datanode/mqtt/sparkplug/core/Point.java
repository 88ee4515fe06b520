package io.sluice.datanode.mqtt.sparkplug.core;

import org.apache.tsfile.enums.TSDataType;

/**
 * A value to store.
 *
 * @param device empty for the edge node itself
 * @param name the path below the device, with slashes between its levels
 * @param value as a row holds it, except that a TIMESTAMP is in milliseconds
 */
public record Point(String device, String name, long time, TSDataType type, Object value) {}
