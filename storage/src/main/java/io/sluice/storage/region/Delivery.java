package io.sluice.storage.region;

import java.util.UUID;

/**
 * How far a pipe has durably delivered a region. For IoTDB, this is the position (ADR 64). For
 * Sluice, it follows the last file that came from the receiver or was freed before the pipe, and
 * shows whether the receiver has lost it.
 *
 * @param receiver identifies the receiver; the index does not apply to another one
 * @param index the end of the last delivered range
 */
public record Delivery(UUID receiver, long index) {}
