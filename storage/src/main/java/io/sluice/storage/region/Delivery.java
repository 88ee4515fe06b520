package io.sluice.storage.region;

import java.util.UUID;

/**
 * How far a pipe has durably delivered a region to a receiver that stores no position (ADR 64).
 *
 * @param receiver identifies the receiver; the index does not apply to another one
 * @param index the end of the last delivered range
 */
public record Delivery(UUID receiver, long index) {}
