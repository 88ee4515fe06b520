package io.sluice.datanode.statement.load;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The place of a file in one of IoTDB's data directories, which have the layout {@code
 * {sequence|unsequence}/database/region/partition/file}.
 *
 * @param dataDirectory an entry of IoTDB's {@code dn_data_dirs}
 * @param partition the directories {@code database/region/partition}
 */
record StoredFile(Path dataDirectory, boolean sequence, Path partition, String name) {
  static final String SEQUENCE = "sequence";
  static final String UNSEQUENCE = "unsequence";

  private static final int DEPTH = 5;

  /** Returns the place of a file, or nothing if its absolute path does not have this layout. */
  static Optional<StoredFile> of(Path file) {
    int count = file.getNameCount();
    if (count < DEPTH) {
      return Optional.empty();
    }
    String space = file.getName(count - DEPTH).toString();
    if (!space.equals(SEQUENCE) && !space.equals(UNSEQUENCE)) {
      return Optional.empty();
    }
    Path directory = file;
    for (int i = 0; i < DEPTH; i++) {
      directory = directory.getParent();
    }
    return Optional.of(
        new StoredFile(
            directory,
            space.equals(SEQUENCE),
            file.subpath(count - DEPTH + 1, count - 1),
            file.getFileName().toString()));
  }

  String database() {
    return partition.getName(0).toString();
  }

  /** Returns the directory of the file's database. */
  Path databaseDirectory() {
    return dataDirectory.resolve(sequence ? SEQUENCE : UNSEQUENCE).resolve(database());
  }

  /** Returns whether the database holds IoTDB's own metrics, audit log or password history. */
  boolean isOfSystemDatabase() {
    return database().equals("root.__system") || database().matches("(root\\.)?__audit");
  }

  Path path() {
    return databaseDirectory().resolveSibling(partition).resolve(name);
  }
}
