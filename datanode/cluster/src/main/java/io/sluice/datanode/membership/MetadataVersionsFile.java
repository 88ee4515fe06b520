package io.sluice.datanode.membership;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.rpc.MetadataVersions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The highest metadata versions that this DataNode has received. See {@code
 * docs/formats/membership.md}.
 */
final class MetadataVersionsFile {
  private static final Pattern BODY =
      Pattern.compile("version=1\ncatalog_version=(\\d+)\npipe_table_version=(-?\\d+)\n");

  private final Path file;

  MetadataVersionsFile(Path directory) {
    this.file = directory.resolve("metadata-versions");
  }

  /**
   * Returns the versions, if the file exists.
   *
   * @throws IOException if the file is corrupt or has an unknown version
   */
  Optional<MetadataVersions> read() throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    Matcher body = BODY.matcher(ChecksummedText.open(text).orElse(""));
    if (!body.matches()) {
      throw new IOException(
          file
              + " is corrupt or has an unknown version. Delete it; the DataNode then cannot detect"
              + " at this start whether the ConfigNodes were restored from an older backup.");
    }
    return Optional.of(
        new MetadataVersions(Long.parseLong(body.group(1)), Long.parseLong(body.group(2))));
  }

  /** Durable on return. */
  void write(MetadataVersions versions) throws IOException {
    DurableFiles.replace(
        file,
        ChecksummedText.seal(
            "version=1\ncatalog_version="
                + versions.getCatalog()
                + "\npipe_table_version="
                + versions.getPipeTable()
                + "\n"));
  }
}
