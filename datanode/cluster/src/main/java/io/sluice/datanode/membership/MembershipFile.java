package io.sluice.datanode.membership;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The file that records to which node of which cluster a data folder belongs: {@code
 * docs/formats/membership.md}. Replaced as a whole.
 */
public final class MembershipFile {
  public static final String NAME = "system.properties";

  private static final String VERSION = "1";

  /** A larger file is not one of ours. */
  private static final long BYTES_MAX = 64 << 10;

  private final Path file;

  MembershipFile(Path dataFolder) {
    this.file = dataFolder.resolve(NAME);
  }

  record Membership(UUID clusterId, int nodeId) {}

  /** Empty when the folder belongs to no cluster yet. */
  Optional<Membership> read() throws IOException {
    String text;
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw corrupt("it is too large", null);
      }
      text = Files.readString(file);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    String body =
        ChecksummedText.open(text).orElseThrow(() -> corrupt("its checksum does not match", null));
    Map<String, String> values = new HashMap<>();
    for (String line : body.split("\n")) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        values.put(line.substring(0, equals), line.substring(equals + 1));
      }
    }
    if (!VERSION.equals(values.get("version"))) {
      throw corrupt("its version " + values.get("version") + " is not known here", null);
    }
    try {
      return Optional.of(
          new Membership(
              UUID.fromString(values.getOrDefault("cluster_id", "")),
              Integer.parseInt(values.getOrDefault("node_id", ""))));
    } catch (IllegalArgumentException e) {
      throw corrupt("a value is missing", e);
    }
  }

  /** On return it is on disk. */
  void write(Membership membership) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    String body =
        "version="
            + VERSION
            + "\ncluster_id="
            + membership.clusterId()
            + "\nnode_id="
            + membership.nodeId()
            + "\n";
    DurableFiles.replace(file, ChecksummedText.seal(body));
  }

  private IOException corrupt(String why, Throwable cause) {
    return new IOException(
        file
            + " is damaged ("
            + why
            + "). Restore it from a backup, or start with an empty data directory.",
        cause);
  }
}
