package io.sluice.datanode.replication;

import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a second process away from a folder. The lock goes with the process, however it ends. */
final class FolderLock implements AutoCloseable {
  static final String FILE = "regions.lock";

  private static final Logger LOG = LoggerFactory.getLogger(FolderLock.class);

  private final FileChannel channel;

  private FolderLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * @throws RegionRefusedException when another process, or this one, has it
   */
  static FolderLock take(Path folder) throws IOException {
    FileChannel channel =
        FileChannel.open(folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean taken = false;
    try {
      taken = channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      LOG.debug("{} is in use by this process", folder, e);
    }
    if (!taken) {
      channel.close();
      throw new RegionRefusedException(
          folder + " is in use by another node; stop that one or use another folder");
    }
    return new FolderLock(channel);
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      LOG.warn("The lock of the regions' folder was not let go", e);
    }
  }
}
