package io.sluice.storage.region;

import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * What a node stores, for the balancer.
 *
 * @param regionBytes the size of each region's files
 * @param logBytes the same for each log, including files that have arrived for a copy
 * @param impairedLogs those with a region that does not serve here
 * @param roomBytes what a new replica may occupy
 * @param freeBytes on the fullest disk that answers
 * @param logBytesMax larger logs cannot be spread over the node's disks
 */
public record NodeLoad(
    Map<UUID, Long> regionBytes,
    Map<UUID, Long> logBytes,
    Set<UUID> impairedLogs,
    long roomBytes,
    long freeBytes,
    long logBytesMax) {}
