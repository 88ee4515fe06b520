package io.sluice.datanode.request;

import io.sluice.storage.read.RegionReader;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.repair.Repairs;

/** A region at its leader, with the services that read and repair it. */
public record LedRegion(LocalRegion region, RegionReader reader, Repairs repairs) {}
