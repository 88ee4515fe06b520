package io.sluice.datanode.collector.search;

import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.AddressSpace;

/**
 * A variable that can be stored.
 *
 * @param unit empty if it has none
 * @param qualifier a hash of the namespaces of the names in its path
 * @param sampling in ticks
 * @param deadband 0 for none
 */
public record Found(
    Variable variable,
    AddressSpace.Shape shape,
    String unit,
    int qualifier,
    long sampling,
    double deadband) {}
