package io.sluice.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds to a data directory what operators, editors and file systems leave there. */
final class StrayFiles {
  /** Directories for temporary files, which a node empties when it starts. */
  private static final Pattern TEMPORARY = Pattern.compile("/(staging|sync/parts|sync/outgoing)/");

  private StrayFiles() {}

  /**
   * Puts a file and a directory into every directory, and a backup beside every file and directory.
   *
   * @return the files that must exist after a start
   */
  static List<Path> plantBelow(Path top) throws IOException {
    List<Path> existing;
    try (Stream<Path> paths = Files.walk(top)) {
      existing = paths.toList();
    }
    List<Path> planted = new ArrayList<>();
    for (Path path : existing) {
      Path backup = path.resolveSibling(path.getFileName() + ".bak");
      if (Files.isDirectory(path)) {
        planted.add(Files.writeString(path.resolve("notes.txt"), "notes"));
        for (Path directory : List.of(backup, path.resolve("lost+found"))) {
          planted.add(Files.writeString(Files.createDirectory(directory).resolve("1"), "content"));
        }
      } else {
        planted.add(Files.copy(path, backup));
      }
    }
    planted.removeIf(path -> TEMPORARY.matcher(top.relativize(path).toString()).find());
    // Ratis would read a copy of an open segment, so the node renames it.
    planted.replaceAll(
        path ->
            path.getFileName().toString().startsWith("log_inprogress_")
                ? path.resolveSibling("ignored-" + path.getFileName())
                : path);
    return planted;
  }
}
