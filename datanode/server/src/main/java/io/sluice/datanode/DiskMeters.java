package io.sluice.datanode;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.sluice.datanode.routing.DiskSpace;
import java.nio.file.Path;

/** Publishes the space on the data disk, and whether the node rejects writes for lack of it. */
record DiskMeters(DiskSpace disk, Path dataDirectory) implements MeterBinder {
  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("sluice.disk.free.bytes", disk::freeBytes).register(registry);
    Gauge.builder("sluice.disk.total.bytes", dataDirectory.toFile()::getTotalSpace)
        .register(registry);
    Gauge.builder("sluice.read.only", () -> disk.readOnly() ? 1 : 0).register(registry);
  }
}
