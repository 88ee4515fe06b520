package io.sluice.maintenance.restore;

import io.sluice.common.config.Parameters;
import io.sluice.maintenance.store.StoredFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Spreads the logs of a backup over a node's disks: each, the largest first, goes where most room
 * is left. A log stays where an interrupted restore has put it.
 */
final class LogPlaces {
  private static final Pattern FILE_OF_LOG =
      Pattern.compile(Parameters.DN_DATA_DIR.key() + "/(?:raft|regions)/([^/]+)/.*");

  private final Map<String, Path> places = new HashMap<>();

  LogPlaces(List<Path> disks, Map<String, StoredFile> files) {
    Map<String, Long> sizes = new TreeMap<>();
    files.forEach(
        (name, file) ->
            logOf(name).ifPresent(log -> sizes.merge(log, file.lengthBytes(), Long::sum)));
    Map<Path, Long> room = new LinkedHashMap<>();
    disks.forEach(disk -> room.put(disk, disk.toFile().getUsableSpace()));
    for (String log :
        sizes.keySet().stream().sorted(Comparator.comparingLong(log -> -sizes.get(log))).toList()) {
      Path disk =
          disks.stream()
              .filter(
                  each ->
                      Stream.of("raft", "regions")
                          .anyMatch(kind -> Files.exists(each.resolve(kind).resolve(log))))
              .findFirst()
              .orElseGet(() -> Collections.max(room.keySet(), Comparator.comparing(room::get)));
      places.put(log, disk);
      room.merge(disk, -sizes.get(log), Long::sum);
    }
  }

  /** Returns the disk for a file of the backup, if it belongs to a log. */
  Optional<Path> diskOf(String file) {
    return logOf(file).map(places::get);
  }

  /** Returns the UUID of the log to which a file of the backup belongs. */
  static Optional<String> logOf(String file) {
    Matcher matcher = FILE_OF_LOG.matcher(file);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
