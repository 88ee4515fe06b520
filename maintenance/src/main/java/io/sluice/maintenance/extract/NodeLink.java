package io.sluice.maintenance.extract;

import io.sluice.common.backup.BackupItem;
import io.sluice.common.sync.Route;
import io.sluice.storage.tsfile.read.FileKey;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The connection of {@code backup-read} to the node that has started it. Thread-safe. */
public final class NodeLink {
  private final Consumer<BackupItem> items;
  private final Semaphore taken = new Semaphore(0);

  public NodeLink(Consumer<BackupItem> items) {
    this.items = items;
  }

  /** Records that the node has taken a file. */
  public void fileTaken() {
    taken.release();
  }

  public void send(BackupItem.Kind kind, Object... fields) {
    items.accept(BackupItem.of(kind, fields));
  }

  /** Waits until the node takes a file, so that no more than two of them are on the disk. */
  void handOver(FileKey file, Route route) {
    send(
        BackupItem.Kind.FILE,
        Stream.concat(
                Stream.of(file.path(), file.lengthBytes(), file.crc32c()),
                route.clusters().stream())
            .toArray());
    taken.acquireUninterruptibly();
  }
}
