package io.sluice.tools.bench;

import io.sluice.common.file.BlockDevice;
import io.sluice.tools.local.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An ext4 file system on a loop device, which counts the writes of one node and of its journal. */
record MeteredDisk(Path directory) implements AutoCloseable {
  static MeteredDisk createIn(Path folder) throws IOException {
    String image = folder.resolve("flash.img").toString();
    Path directory = Files.createDirectory(folder.resolve("flash"));
    // By default, the kernel would finish the formatting during the measurement.
    Programs.run("mkfs.ext4", "-q", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, "32G");
    Programs.run("mount", "-o", "loop", image, directory.toString());
    return new MeteredDisk(directory);
  }

  /** Includes the writes that the kernel has deferred so far. */
  long writtenBytes() throws IOException {
    Programs.run("sync", "--file-system", directory.toString());
    return BlockDevice.of(directory).orElseThrow().writtenBytes();
  }

  @Override
  public void close() throws IOException {
    Programs.run("umount", directory.toString());
  }
}
