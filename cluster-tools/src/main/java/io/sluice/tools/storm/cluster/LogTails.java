package io.sluice.tools.storm.cluster;

import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Measures the preallocated space at the end of a running DataNode's Raft logs. */
public final class LogTails {
  private static final String OPEN_SEGMENT = "log_inprogress";

  private LogTails() {}

  /** Returns the longest run of zero bytes that ends an open log segment of the node. */
  public static int longestBytes(LocalNode dataNode) throws IOException {
    int longest = 0;
    try (Stream<Path> files = Files.walk(dataNode.home().resolve("data/datanode"))) {
      for (Path file : files.filter(LogTails::isOpenSegment).toList()) {
        longest = Math.max(longest, trailingZeros(Files.readAllBytes(file)));
      }
    } catch (NoSuchFileException | UncheckedIOException e) {
      // The node has renamed or removed a file meanwhile. The caller measures again.
      return 0;
    }
    return longest;
  }

  private static boolean isOpenSegment(Path file) {
    return file.getFileName().toString().startsWith(OPEN_SEGMENT);
  }

  private static int trailingZeros(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return bytes.length - end;
  }
}
