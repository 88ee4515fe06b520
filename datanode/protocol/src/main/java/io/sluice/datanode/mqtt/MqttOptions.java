package io.sluice.datanode.mqtt;

import io.sluice.common.config.MqttParameters;
import io.sluice.common.config.Settings;

/**
 * The limits of all MQTT connections.
 *
 * @param budgetBytes the memory for all large messages that are being received or written, and as
 *     much again for the state of Sparkplug
 * @param timeoutMs the limit for a CONNECT packet, for a stalled packet, and for the retries of a
 *     client's message
 */
public record MqttOptions(int messageBytesMax, long budgetBytes, long timeoutMs) {
  private static final long TIMEOUT_MS = 30_000;
  private static final int HEAP_PARTS = 16;

  /** Reads the options from the configuration. */
  public static MqttOptions of(Settings settings) {
    int messageBytesMax = settings.get(MqttParameters.MESSAGE_BYTES_MAX);
    return new MqttOptions(
        messageBytesMax,
        Math.max(messageBytesMax, Runtime.getRuntime().maxMemory() / HEAP_PARTS),
        TIMEOUT_MS);
  }
}
