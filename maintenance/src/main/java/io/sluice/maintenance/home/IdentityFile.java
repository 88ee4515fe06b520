package io.sluice.maintenance.home;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.regex.Matcher;

/** The file in which a ConfigNode or a DataNode records its cluster and its node ID. */
public record IdentityFile(Path file, UUID clusterId, int nodeId) {
  /** Returns the content of the file, or nothing if the node has never started. */
  static Optional<IdentityFile> read(Path file) throws IOException {
    try {
      Properties fields = new Properties();
      fields.load(new StringReader(body(file)));
      return Optional.of(
          new IdentityFile(
              file,
              UUID.fromString(fields.getProperty("cluster_id")),
              Integer.parseInt(fields.getProperty("node_id"))));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Replaces the file. {@code otherFields} has the additional lines of a ConfigNode. */
  public void create(String otherFields) throws IOException {
    DurableFiles.replacePrivately(
        file,
        ChecksummedText.seal(
            "version=1\ncluster_id=" + clusterId + "\nnode_id=" + nodeId + "\n" + otherFields));
  }

  private static String body(Path file) throws IOException {
    return ChecksummedText.open(Files.readString(file))
        .filter(body -> body.startsWith("version=1\n"))
        .orElseThrow(() -> new IOException(file + " is corrupt or has an unknown version."));
  }

  /** Replaces the cluster's ID, and its name if the file has one, atomically and durably. */
  public void changeCluster(UUID changed, String name) throws IOException {
    String body =
        body(file)
            .replace("cluster_id=" + clusterId, "cluster_id=" + changed)
            .replaceFirst(
                "\ncluster_name=[^\n]*", Matcher.quoteReplacement("\ncluster_name=" + name));
    DurableFiles.replace(file, ChecksummedText.seal(body));
  }
}
