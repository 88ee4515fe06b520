package io.sluice.common.node;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Marks a home directory whose files a launcher command is changing. If the command is interrupted,
 * no node starts there until the same command has been run again.
 */
public final class UnfinishedCommand {
  private final Path file;

  /** Refers to the marker in {@code home}, which need not exist. */
  public UnfinishedCommand(Path home) {
    this.file = home.toAbsolutePath().resolve("unfinished-command");
  }

  /** Fails if any command is unfinished. */
  public void requireNone() throws IOException {
    if (Files.exists(file)) {
      throw new IOException(
          "./sluice %s has not finished in %s. If it was interrupted, run it again."
              .formatted(Files.readString(file).lines().findFirst().orElse(""), file.getParent()));
    }
  }

  /**
   * Returns the state that an interrupted run of {@code command} has saved, if there was one.
   *
   * @throws IOException if another command is unfinished
   */
  public Optional<List<String>> resume(String command) throws IOException {
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
    if (lines.indexOf(command) == 0) {
      return Optional.of(lines.subList(1, lines.size()));
    }
    requireNone();
    return Optional.empty();
  }

  /** Writes the marker durably, with the lines that the command needs to resume. */
  public void begin(String command, List<String> state) throws IOException {
    String text = command + "\n" + String.join("\n", state) + "\n";
    DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Removes the marker durably. */
  public void finish() throws IOException {
    Files.delete(file);
    DurableFiles.syncFolder(file.getParent());
  }
}
