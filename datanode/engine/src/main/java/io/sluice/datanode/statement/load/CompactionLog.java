package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The log of a compaction that IoTDB has not finished. Its sources and its targets hold the same
 * points, but only one of the two sets is complete and has all deletions. This class chooses the
 * same set as IoTDB does at its next start.
 */
final class CompactionLog {
  static final String SUFFIX = "compaction.log";

  /** An insertion moves one late file into the sequence space without rewriting it. */
  private static final String INSERTION_SUFFIX = ".insertion-" + SUFFIX;

  private static final long BYTES_MAX = 16 << 20;

  private final StoredFile log;
  private final Collection<Path> dataDirectories;
  private final List<Entry> sources = new ArrayList<>();
  private final List<Entry> targets = new ArrayList<>();

  /** Files that the compaction has found to be without points. */
  private final List<Entry> empty = new ArrayList<>();

  /** A file in the log's time partition, under its final name. */
  private record Entry(boolean sequence, String name) {}

  private CompactionLog(StoredFile log, Collection<Path> dataDirectories) {
    this.log = log;
    this.dataDirectories = dataDirectories;
  }

  /**
   * Returns the files that must not be loaded.
   *
   * @param dataDirectories those of the node that wrote the log
   * @throws StatusException if neither the sources nor the targets are complete
   */
  static List<Path> leftovers(StoredFile log, Collection<Path> dataDirectories)
      throws StatusException, IOException {
    CompactionLog compaction = new CompactionLog(log, dataDirectories);
    compaction.read();
    return compaction.discarded().stream().flatMap(file -> compaction.find(file).stream()).toList();
  }

  /** A line has a role, the file's space, database, region and partition, and its name. */
  private void read() throws StatusException, IOException {
    if (Files.size(log.path()) > BYTES_MAX) {
      throw unusable("it is too large");
    }
    for (String line : Files.readAllLines(log.path(), StandardCharsets.ISO_8859_1)) {
      List<String> words = List.of(line.split(" ", -1));
      // IoTDB 1.0 writes the space as a flag.
      boolean sequence = words.contains(StoredFile.SEQUENCE) || words.contains("true");
      String name = words.get(words.size() - 1).replaceFirst("\\.(inner|cross|settle)$", ".tsfile");
      List<Entry> role =
          switch (words.get(0)) {
            case "source" -> sources;
            case "target" -> targets;
            case "empty" -> empty;
            default -> null;
          };
      // Other lines name a stage, and the last line may be torn.
      if (role != null && name.matches("[\\d-]+\\.tsfile")) {
        role.add(new Entry(sequence, name));
      }
    }
    sources.removeAll(empty);
  }

  private List<Entry> discarded() throws StatusException {
    boolean hasTargets =
        !targets.isEmpty()
            && targets.stream().allMatch(file -> empty.contains(file) || exists(file, ""));
    boolean hasSources = sources.stream().allMatch(file -> exists(file, ""));
    if (hasSources && !(hasTargets && isFinishedInsertion())) {
      return targets;
    }
    if (!hasTargets) {
      throw unusable("some of its source files and some of its target files are missing");
    }
    List<Entry> discarded = new ArrayList<>(sources);
    discarded.addAll(empty);
    return discarded;
  }

  private boolean isFinishedInsertion() {
    return log.name().endsWith(INSERTION_SUFFIX)
        && targets.stream().allMatch(file -> exists(file, ".resource"))
        && (targets.stream().anyMatch(this::hasDeletions)
            || sources.stream().noneMatch(this::hasDeletions));
  }

  private boolean hasDeletions(Entry file) {
    return exists(file, ".mods") || exists(file, ".mods2");
  }

  private boolean exists(Entry file, String suffix) {
    return !find(new Entry(file.sequence(), file.name() + suffix)).isEmpty();
  }

  private List<Path> find(Entry file) {
    return dataDirectories.stream()
        .map(directory -> new StoredFile(directory, file.sequence(), log.partition(), file.name()))
        .map(StoredFile::path)
        .filter(Files::exists)
        .toList();
  }

  private StatusException unusable(String reason) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR,
        ("IoTDB has not finished the compaction in %s, and %s; nothing is loaded. Load all data"
                + " directories in one statement, or start IoTDB to let it recover and stop it again.")
            .formatted(log.path(), reason));
  }
}
