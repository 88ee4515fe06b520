package io.sluice.common.net;

import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The cluster secret in a node's system directory. See {@code docs/formats/membership.md}. */
public record SecretFile(Path directory) {
  /** A secret, and how far the node relies on it. */
  public record Content(ClusterSecret secret, SecretStage stage) {}

  /** Returns the content, or nothing if there is no file. */
  public Optional<Content> read() throws IOException {
    return file()
        .read(
            lines -> {
              Map<String, String> fields = StateFile.fields(lines);
              return new Content(
                  new ClusterSecret(fields.get("secret")),
                  SecretStage.valueOf(fields.get("stage")));
            },
            "Copy this file from another node of the cluster or from a backup. On a standalone"
                + " node, delete it.");
  }

  /** Replaces the file durably. */
  public void write(Content content) throws IOException {
    Files.createDirectories(directory);
    file().writePrivately("secret=" + content.secret.text() + "\nstage=" + content.stage + "\n");
  }

  private StateFile file() {
    return new StateFile(directory.resolve("cluster-secret"));
  }
}
