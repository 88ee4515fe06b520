package io.sluice.sync.receiver.contact;

import java.util.UUID;

/**
 * A pipe of an IoTDB server, as far as its handshake describes it.
 *
 * @param createdAtMs 0 if the sender does not tell
 * @param version {@link #PRODUCT}, followed by the version if the sender tells it
 */
public record ForeignPipe(UUID clusterId, String name, long createdAtMs, String version) {
  /** The beginning of the version of every such sender. */
  public static final String PRODUCT = "IoTDB";
}
