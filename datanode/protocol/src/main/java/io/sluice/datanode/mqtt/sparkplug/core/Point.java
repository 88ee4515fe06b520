package io.sluice.datanode.mqtt.sparkplug.core;

import org.apache.tsfile.enums.TSDataType;

/**
 * A value to store.
 *
 * @param device empty for the edge node itself
 * @param name the path below the device, with slashes between its levels
 * @param value as a row holds it
 */
public record Point(String device, String name, long timeMs, TSDataType type, Object value) {}
