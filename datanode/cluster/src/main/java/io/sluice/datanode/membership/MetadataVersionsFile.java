package io.sluice.datanode.membership;

import io.sluice.common.file.StateFile;
import io.sluice.common.rpc.MetadataVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The highest metadata versions that this DataNode has received. See {@code
 * docs/formats/membership.md}.
 */
final class MetadataVersionsFile {
  private final StateFile file;

  MetadataVersionsFile(Path directory) {
    this.file = new StateFile(directory.resolve("metadata-versions"));
  }

  /**
   * Returns the versions, if the file exists.
   *
   * @throws IOException if the file is corrupt or has an unknown version
   */
  Optional<MetadataVersions> read() throws IOException {
    return file.read(
        lines -> {
          Map<String, String> fields = StateFile.fields(lines);
          return new MetadataVersions(
              Long.parseLong(fields.get("catalog_version")),
              Long.parseLong(fields.get("pipe_table_version")));
        },
        "Delete it; the DataNode then cannot detect at this start whether the ConfigNodes were"
            + " restored from an older backup.");
  }

  /** Durable on return. */
  void write(MetadataVersions versions) throws IOException {
    file.write(
        "catalog_version="
            + versions.getCatalog()
            + "\npipe_table_version="
            + versions.getPipeTable()
            + "\n");
  }
}
