package io.sluice.datanode;

import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.storage.region.replica.LocalRegion;

/** Tells {@link DiskSpace} how much room the files of all memtables will need. */
record UnsealedRows(RegionHost host) implements DiskSpace.Memory {
  @Override
  public long bytes() {
    return host.promisedDiskBytes();
  }

  @Override
  public void sealSoon() {
    host.all().forEach(LocalRegion::sealSoon);
  }
}
