package io.sluice.confignode.core.metadata;

import io.sluice.common.credential.SecretBytes;
import java.util.UUID;

/**
 * A box that has joined. It ends when the user of the same name is dropped.
 *
 * @param key SHA-256 of the box's public key, in hexadecimal
 * @param tokenHash of the token with which the box may repeat its join
 */
public record Enrolment(String name, UUID clusterId, String key, SecretBytes tokenHash) {}
