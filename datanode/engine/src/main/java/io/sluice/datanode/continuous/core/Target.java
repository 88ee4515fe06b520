package io.sluice.datanode.continuous.core;

import io.sluice.common.time.TimeSet;
import io.sluice.datanode.query.plan.Lineage;

/**
 * A series of results.
 *
 * @param cleanedUp the times at which a user has deleted old results
 */
public record Target(String path, Lineage lineage, TimeSet cleanedUp) {}
