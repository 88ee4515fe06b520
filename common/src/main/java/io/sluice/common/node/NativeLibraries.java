package io.sluice.common.node;

import com.github.luben.zstd.util.Native;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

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

  /**
   * Loads the libraries that have no replacement in Java. Without Snappy, no file can be written.
   */
  void loadCompressors() throws NodeStartException {
    if (!hasRoom(directory)) {
      // The node must start nevertheless, so that its operator can delete data.
      LOG.warn("The native libraries were not checked, because {} has no free space", directory);
      return;
    }
    try {
      Snappy.compress(new byte[1]);
    } catch (IOException | LinkageError | SnappyError e) {
      throw new NodeStartException(failure("Snappy", e), e);
    }
    try {
      Native.load(directory.toFile());
    } catch (LinkageError e) {
      LOG.warn("Series and sinks with zstd compression will fail: {}", failure("zstd", e));
    }
  }

  private String failure(String library, Throwable cause) {
    return "the native library of %s cannot be loaded from %s. If that is mounted noexec, name another directory with SLUICE_JAVA_OPTS=-Djava.io.tmpdir=DIRECTORY. The cause: %s"
        .formatted(library, directory, cause.getMessage());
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
