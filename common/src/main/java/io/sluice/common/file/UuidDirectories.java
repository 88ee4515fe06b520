package io.sluice.common.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists directories that are named after a UUID. Operators and tools leave other things beside
 * them, such as {@code <id>.bak} or {@code lost+found}; those are ignored and never changed.
 */
public final class UuidDirectories {
  private static final Logger LOG = LoggerFactory.getLogger(UuidDirectories.class);

  /** The form of {@link UUID#toString}; {@link UUID#fromString} accepts other forms too. */
  private static final Pattern NAME = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private UuidDirectories() {}

  /** Returns the UUIDs of the directories in {@code parent}, sorted by name. */
  public static List<UUID> in(Path parent) throws IOException {
    List<UUID> ids = new ArrayList<>();
    try (Stream<Path> entries = Files.list(parent)) {
      for (Path entry : entries.sorted().toList()) {
        String name = entry.getFileName().toString();
        if (!NAME.matcher(name).matches() || !Files.isDirectory(entry)) {
          LOG.info("Ignoring {}: it is not a directory that Sluice created", entry);
        } else {
          ids.add(UUID.fromString(name));
        }
      }
    }
    return ids;
  }
}
