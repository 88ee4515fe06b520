package io.sluice.maintenance.home;

import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;

/** The file in which a ConfigNode or a DataNode records its cluster and its node ID. */
public record IdentityFile(Path file, UUID clusterId, int nodeId) {
  private static final String REMEDY = "Restore it from a backup.";

  /** Returns the content of the file, or nothing if the node has never started. */
  static Optional<IdentityFile> read(Path file) throws IOException {
    return new StateFile(file)
        .read(
            lines -> {
              Map<String, String> fields = StateFile.fields(lines);
              return new IdentityFile(
                  file,
                  UUID.fromString(fields.get("cluster_id")),
                  Integer.parseInt(fields.get("node_id")));
            },
            REMEDY);
  }

  /** Replaces the file. {@code otherFields} has the additional lines of a ConfigNode. */
  public void create(String otherFields) throws IOException {
    new StateFile(file)
        .writePrivately("cluster_id=" + clusterId + "\nnode_id=" + nodeId + "\n" + otherFields);
  }

  /** Replaces the cluster's ID, and its name if the file has one, atomically and durably. */
  public void changeCluster(UUID changed, String name) throws IOException {
    var stored = new StateFile(file);
    stored.write(
        stored
            .read(lines -> String.join("\n", lines) + "\n", REMEDY)
            .orElseThrow(() -> new NoSuchFileException(file.toString()))
            .replace("cluster_id=" + clusterId, "cluster_id=" + changed)
            .replaceFirst(
                "\ncluster_name=[^\n]*", Matcher.quoteReplacement("\ncluster_name=" + name)));
  }
}
