package io.sluice.datanode.membership;

import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The file that records to which node of which cluster a data folder belongs: {@code
 * docs/formats/membership.md}. Replaced as a whole.
 */
public final class MembershipFile {
  public static final String NAME = "system.properties";

  private final StateFile file;

  MembershipFile(Path dataFolder) {
    this.file = new StateFile(dataFolder.resolve(NAME));
  }

  record Membership(UUID clusterId, int nodeId) {}

  /** Empty when the folder belongs to no cluster yet. */
  Optional<Membership> read() throws IOException {
    return file.read(
        lines -> {
          Map<String, String> fields = StateFile.fields(lines);
          return new Membership(
              UUID.fromString(fields.get("cluster_id")), Integer.parseInt(fields.get("node_id")));
        },
        "Restore this file from any backup of this node. See docs/operate/recovery.md.");
  }

  /** On return it is on disk. */
  void write(Membership membership) throws IOException {
    Files.createDirectories(file.path().toAbsolutePath().getParent());
    file.write("cluster_id=" + membership.clusterId() + "\nnode_id=" + membership.nodeId() + "\n");
  }
}
