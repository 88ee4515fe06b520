package io.sluice.maintenance.home;

import io.sluice.common.node.Main;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Verifies that no node is running in a home directory, and holds its locks until it is closed. */
public final class StoppedNode implements AutoCloseable {
  private final List<FileChannel> locks = new ArrayList<>();

  private StoppedNode() {}

  /**
   * Takes the locks that a running node would hold.
   *
   * @param directories the node's directories, which need not exist
   * @throws IOException if a node is running
   */
  public static StoppedNode require(Path home, Collection<Path> directories) throws IOException {
    StoppedNode stopped = new StoppedNode();
    // The PID file also reveals a node whose directories were moved away while it was running.
    boolean running = hasProcess(home);
    for (Path directory : directories) {
      running = running || !stopped.lock(directory.resolve("lock"));
      running = running || !stopped.lock(directory.resolve("regions.lock"));
    }
    if (running) {
      stopped.close();
      throw new IOException("A node is running in " + home + ". Stop it with ./sluice stop.");
    }
    return stopped;
  }

  private static boolean hasProcess(Path home) throws IOException {
    for (String role : List.of("standalone", "confignode", "datanode")) {
      Path file = home.resolve("run").resolve(role + ".pid");
      String pid = Files.exists(file) ? Files.readString(file).strip() : "";
      if (pid.matches("\\d{1,18}")
          && ProcessHandle.of(Long.parseLong(pid))
              .flatMap(process -> process.info().commandLine())
              .filter(command -> command.contains(Main.class.getName()))
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  private boolean lock(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return true;
    }
    FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
    locks.add(channel);
    return channel.tryLock() != null;
  }

  @Override
  public void close() throws IOException {
    for (FileChannel lock : locks) {
      lock.close();
    }
  }
}
