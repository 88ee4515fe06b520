package io.sluice.maintenance.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds where the operator has moved a node's directories before a restore.
 *
 * @param named the place of the former data, if the operator has given it
 */
record PreviousDirectories(Path home, Optional<Path> named) {
  /**
   * Returns the places of a directory after it, a parent in the home, or the home itself was
   * renamed.
   */
  List<Path> of(Path directory) {
    Path target = directory.toAbsolutePath().normalize();
    Path top = home.toAbsolutePath().normalize();
    List<Path> found = new ArrayList<>();
    for (Path moved = target;
        moved.getParent() != null && !moved.equals(top.getParent());
        moved = moved.getParent()) {
      Path rest = moved.relativize(target);
      Stream.concat(named.stream(), siblings(moved).stream())
          .map(place -> place.resolve(rest))
          .filter(Files::isDirectory)
          .forEach(found::add);
    }
    return found;
  }

  /** Returns the entries beside a path whose names contain its name, such as {@code data.old}. */
  private static List<Path> siblings(Path path) {
    String name = path.getFileName().toString();
    try (Stream<Path> entries = Files.list(path.getParent())) {
      return entries
          .filter(entry -> !entry.equals(path) && entry.getFileName().toString().contains(name))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }
}
