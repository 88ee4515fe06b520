package io.sluice.tools.bench;

import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The bytes that a process has passed to the read and write calls of Linux. They include sockets,
 * and do not depend on the page cache.
 */
record ProcessIo(long readBytes, long writtenBytes) {
  static boolean isAvailable() {
    return Files.exists(Path.of("/proc/self/io"));
  }

  static ProcessIo of(LocalNode node) throws IOException {
    List<String> lines = Files.readAllLines(Path.of("/proc/" + node.pid() + "/io"));
    return new ProcessIo(field(lines, "rchar: "), field(lines, "wchar: "));
  }

  private static long field(List<String> lines, String prefix) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
        .sum();
  }

  long totalBytes() {
    return readBytes + writtenBytes;
  }
}
