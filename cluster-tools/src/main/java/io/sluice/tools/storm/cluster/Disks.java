package io.sluice.tools.storm.cluster;

import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives nodes file systems of their own, in memory, that can be made full. Needs root on Linux. */
public final class Disks implements AutoCloseable {
  private static final long CAPACITY_BYTES = 4L << 30;
  private static final int SHRINK_ATTEMPTS_MAX = 50;

  private final List<Path> mounted = new ArrayList<>();

  /** Returns why this machine cannot have them, or an empty text. */
  public static String missing() {
    return System.getProperty("os.name").equals("Linux")
            && System.getProperty("user.name").equals("root")
        ? ""
        : "mounting a file system needs root on Linux";
  }

  static Path of(LocalNode node) {
    return node.home().resolve("data");
  }

  void mount(LocalNode node) throws IOException, InterruptedException {
    mount(node, CAPACITY_BYTES);
  }

  /** Gives a node that has never started a disk of this size. */
  public void mount(LocalNode node, long bytes) throws IOException, InterruptedException {
    Path directory = Files.createDirectories(of(node));
    require("mount", "-t", "tmpfs", "-o", "size=" + bytes, "sluice-storm", directory.toString());
    mounted.add(directory);
  }

  /**
   * Shrinks a disk to what it holds and some more. That fails if the node has written meanwhile.
   */
  void fill(LocalNode node, long freeBytes) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < SHRINK_ATTEMPTS_MAX; attempt++) {
      FileStore disk = Files.getFileStore(of(node));
      long usedBytes = disk.getTotalSpace() - disk.getUnallocatedSpace();
      if (run("mount", "-o", "remount,size=" + (usedBytes + freeBytes), of(node).toString())) {
        return;
      }
    }
    throw new IOException("cannot shrink " + of(node));
  }

  void free(LocalNode node) throws IOException, InterruptedException {
    require("mount", "-o", "remount,size=" + CAPACITY_BYTES, of(node).toString());
  }

  /** Copies each disk to {@code data-copy} beside it, because {@link #close} discards it. */
  void keep() throws IOException, InterruptedException {
    for (Path directory : mounted) {
      run("cp", "-a", directory.toString(), directory + "-copy");
    }
  }

  @Override
  public void close() throws IOException, InterruptedException {
    for (Path directory : mounted) {
      require("umount", "--lazy", directory.toString());
    }
  }

  private static void require(String... command) throws IOException, InterruptedException {
    if (!run(command)) {
      throw new IOException(String.join(" ", command) + " has failed");
    }
  }

  private static boolean run(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }
}
