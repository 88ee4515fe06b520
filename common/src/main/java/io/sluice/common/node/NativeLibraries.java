package io.sluice.common.node;

import com.github.luben.zstd.util.Native;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses where the native libraries for compression and TLS are unpacked. They would use the
 * temporary directory, which hardened systems mount {@code noexec}.
 */
final class NativeLibraries {
  private static final Logger LOG = LoggerFactory.getLogger(NativeLibraries.class);
  private static final long REQUIRED_BYTES = 8 << 20;
  private static final List<String> PROPERTIES =
      List.of(
          "org.xerial.snappy.tempdir",
          "io.netty.native.workdir",
          "org.apache.ratis.thirdparty.io.netty.native.workdir");

  private final Path directory;

  /**
   * Chooses the node's own directory, unless only the temporary one is suitable.
   *
   * @param own is emptied, because a killed process leaves its copies behind
   */
  NativeLibraries(Path own) {
    try (Stream<Path> copies = Files.list(Files.createDirectories(own))) {
      for (Path copy : copies.toList()) {
        Files.deleteIfExists(copy);
      }
    } catch (IOException e) {
      LOG.debug("Could not empty {}", own, e);
    }
    directory =
        Stream.of(own, Path.of(System.getProperty("java.io.tmpdir")))
            .filter(candidate -> hasRoom(candidate) && permitsExecution(candidate))
            .findFirst()
            .orElse(own)
            .toAbsolutePath();
    PROPERTIES.forEach(name -> System.getProperties().putIfAbsent(name, directory.toString()));
  }

  /** Loads zstd, without which no file can be written. Snappy and LZ4 fall back to Java code. */
  void loadZstd() throws NodeStartException {
    if (!hasRoom(directory)) {
      // The node must start nevertheless, so that its operator can delete data.
      LOG.warn("The native libraries were not checked, because {} has no free space", directory);
      return;
    }
    try {
      Native.load(directory.toFile());
    } catch (LinkageError e) {
      String remedy =
          permitsExecution(directory)
              ? "The platform %s on %s may be unsupported; docs/start/install.md lists the tested ones."
                  .formatted(System.getProperty("os.name"), System.getProperty("os.arch"))
              : "That directory is mounted noexec or is not writable. Name another one with SLUICE_JAVA_OPTS=-Djava.io.tmpdir=DIRECTORY.";
      throw new NodeStartException(
          "the native library of zstd cannot be loaded from %s. %s The cause: %s"
              .formatted(directory, remedy, e.getMessage()),
          e);
    }
  }

  private static boolean hasRoom(Path candidate) {
    return candidate.toFile().getUsableSpace() >= REQUIRED_BYTES;
  }

  private static boolean permitsExecution(Path candidate) {
    try {
      Path probe = Files.createTempFile(candidate, "probe", null);
      boolean permitted = probe.toFile().setExecutable(true) && Files.isExecutable(probe);
      Files.delete(probe);
      return permitted;
    } catch (IOException e) {
      LOG.debug("Could not write to {}", candidate, e);
      return false;
    }
  }
}
