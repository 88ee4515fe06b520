package io.sluice.confignode.raft;

import io.sluice.common.file.DurableFiles;
import io.sluice.confignode.core.command.KeepAccess;
import io.sluice.confignode.format.Proposal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/** The changes that a restore leaves in a ConfigNode's directory for its first term as leader. */
public final class KeptAccessFile {
  private final Path file;

  public KeptAccessFile(Path directory) {
    this.file = directory.resolve("kept-access");
  }

  /** Durable on return. */
  public void write(KeepAccess changes) throws IOException {
    DurableFiles.replace(
        file, new Proposal(new UUID(0, 0), 0, changes.revision(), changes.records()).toBytes());
  }

  /** Returns the waiting changes, if there are any. */
  public Optional<KeepAccess> read() throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    Proposal stored =
        Proposal.fromBytes(ByteBuffer.wrap(Files.readAllBytes(file)), file.toString());
    return Optional.of(new KeepAccess(stored.baseRevision(), stored.records()));
  }

  /** Removes the changes after they have been applied. */
  public void delete() throws IOException {
    Files.deleteIfExists(file);
  }
}
