package io.sluice.storage.region;

import java.util.List;
import java.util.SortedMap;
import java.util.UUID;

/**
 * Moves regions from a shared log to a new one on the same nodes.
 *
 * @param regions the database of each
 * @param members of the new log
 */
public record LogSplitOrder(
    UUID log, UUID newLog, SortedMap<UUID, String> regions, List<RegionMember> members) {}
