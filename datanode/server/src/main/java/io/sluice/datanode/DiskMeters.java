package io.sluice.datanode;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.sluice.datanode.routing.DiskSpace;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;

/** Publishes the space on the data disks, and whether the node rejects writes for lack of it. */
record DiskMeters(DiskSpace disk, List<Path> dataDirectories) implements MeterBinder {
  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("sluice.disk.free.bytes", () -> sum(File::getUsableSpace)).register(registry);
    Gauge.builder("sluice.disk.total.bytes", () -> sum(File::getTotalSpace)).register(registry);
    Gauge.builder("sluice.read.only", () -> disk.readOnly() ? 1 : 0).register(registry);
  }

  private long sum(ToLongFunction<File> space) {
    return dataDirectories.stream().map(Path::toFile).mapToLong(space).sum();
  }
}
