package io.sluice.datanode.membership;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file that says that no other DataNode has heard of this one yet.
 *
 * @param folder the node's system directory
 */
public record UnannouncedMark(Path folder) {
  public Path file() {
    return folder.resolve("unannounced");
  }

  public void set() throws IOException {
    Files.createDirectories(folder);
    DurableFiles.replace(file(), new byte[0]);
  }

  public boolean isSet() {
    return Files.exists(file());
  }

  public void clear() throws IOException {
    Files.deleteIfExists(file());
  }
}
