package io.sluice.storage.region;

import java.util.UUID;

/**
 * Where a region is that has no log of its own.
 *
 * @param log the shared log that its entries go through
 * @param database the region's
 * @param dropped whether the database is deleted, and the region remains only for its pipes
 */
public record SharedLogPlace(UUID log, String database, boolean dropped) {}
