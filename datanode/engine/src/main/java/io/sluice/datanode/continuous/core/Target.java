package io.sluice.datanode.continuous.core;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.query.plan.Lineage;

/**
 * A series of results.
 *
 * @param cleanedUp the times at which a user has deleted old results
 * @param freed the times of the results that a TTL or a full disk has removed, and that a receiver
 *     may still have
 */
public record Target(String path, Lineage lineage, TimeSet cleanedUp, TimeRange freed) {}
