package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The TsFiles that a LOAD statement names. In IoTDB's directories, these are only the files that
 * IoTDB itself would query. Not thread-safe.
 */
final class SourceFiles {
  /** Why a TsFile is not loaded. */
  enum Skip {
    SYSTEM_DATABASE("of IoTDB's system databases"),
    TABLES("with tables"),
    INTERNAL("in IoTDB's snapshots and other internal directories"),
    COMPACTION("left by an interrupted compaction");

    private final String description;

    Skip(String description) {
      this.description = description;
    }
  }

  private final List<Path> roots;
  private final NavigableSet<Path> files = new TreeSet<>(new WrittenOrder());
  private final Map<Skip, List<Path>> skipped = new EnumMap<>(Skip.class);
  private final List<StoredFile> compactionLogs = new ArrayList<>();
  private final Set<Path> dataDirectories = new HashSet<>();

  /** Other directories that hold data of the same IoTDB. */
  private final List<Path> related = new ArrayList<>();

  private SourceFiles(List<Path> roots) {
    this.roots = roots;
  }

  /**
   * Finds the files.
   *
   * @param ownDirectories of this node, whose files must not be loaded and deleted
   */
  static SourceFiles find(List<String> paths, List<Path> ownDirectories) throws StatusException {
    List<Path> roots = new ArrayList<>();
    for (String text : paths) {
      roots.add(resolve(text, ownDirectories));
    }
    SourceFiles sources = search(roots);
    if (sources.files.isEmpty() && sources.skipped.isEmpty()) {
      throw refused("There are no TsFiles in " + String.join(", ", paths));
    }
    return sources;
  }

  private static Path resolve(String text, List<Path> ownDirectories) throws StatusException {
    try {
      Path given = Path.of(text);
      // What is loaded, and then deleted, must not depend on where the node was started.
      if (!given.isAbsolute()) {
        throw refused(
            "LOAD requires an absolute path on the DataNode's machine, such as"
                + " '/data/tsfiles', not '"
                + text
                + "'");
      }
      Path path = given.toRealPath();
      for (Path own : ownDirectories) {
        Path directory = Files.exists(own) ? own.toRealPath() : own;
        if (path.startsWith(directory) || directory.startsWith(path)) {
          throw refused(
              text
                  + " overlaps a directory of this node itself. Copy the files to another"
                  + " directory and load them from there.");
        }
      }
      return path;
    } catch (IOException | InvalidPathException e) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "Can not find %s on this machine, notice that load can only handle files on this machine."
              .formatted(text),
          e);
    }
  }

  private static SourceFiles search(List<Path> roots) throws StatusException {
    SourceFiles sources = new SourceFiles(roots);
    try {
      for (Path root : roots) {
        if (Files.isRegularFile(root)) {
          sources.files.add(root);
          StoredFile.of(root)
              .ifPresent(place -> sources.dataDirectories.add(place.dataDirectory()));
        } else {
          Files.walkFileTree(root, sources.new Search(root));
          sources.related.addAll(IotdbInstallation.dataDirectoriesOf(root));
        }
      }
      sources.requireRelated();
      for (StoredFile log : sources.compactionLogs) {
        for (Path leftover : CompactionLog.leftovers(log, sources.dataDirectories)) {
          sources.skip(leftover, Skip.COMPACTION);
        }
      }
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR, "Cannot list the files to load; nothing is loaded: " + e, e);
    }
    return sources;
  }

  private final class Search extends SimpleFileVisitor<Path> {
    private final Path root;

    /** The internal directory that the search is in, if any. */
    private Path internal;

    Search(Path root) {
      this.root = root;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      if (internal == null || !directory.startsWith(internal)) {
        internal =
            !directory.equals(root) && IotdbInstallation.isInternal(directory) ? directory : null;
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      String name = file.getFileName().toString();
      boolean isTsFile = name.endsWith(".tsfile") && Files.isRegularFile(file);
      if (internal != null && file.startsWith(internal)) {
        if (isTsFile) {
          record(file, Skip.INTERNAL);
        }
        return FileVisitResult.CONTINUE;
      }
      Optional<StoredFile> stored = StoredFile.of(file);
      if (stored.filter(this::isSkippedDatabase).isPresent()) {
        if (isTsFile) {
          record(file, Skip.SYSTEM_DATABASE);
        }
      } else if (isTsFile) {
        files.add(file);
        stored.ifPresent(place -> dataDirectories.add(place.dataDirectory()));
      } else if (name.endsWith(CompactionLog.SUFFIX)) {
        stored.ifPresent(compactionLogs::add);
      } else if (attributes.isSymbolicLink() && IotdbInstallation.leadsToData(file)) {
        related.add(file.toRealPath());
      }
      return FileVisitResult.CONTINUE;
    }

    /** A system database is loaded only if the statement names its directory. */
    private boolean isSkippedDatabase(StoredFile file) {
      return file.isOfSystemDatabase() && !root.startsWith(file.databaseDirectory());
    }
  }

  /**
   * LOAD reads and deletes only below the paths that it is given, so it cannot add these itself.
   */
  private void requireRelated() throws StatusException {
    for (Path directory : related) {
      if (roots.stream().noneMatch(directory::startsWith)) {
        throw refused(
            ("IoTDB also keeps data in %s, according to dn_data_dirs or a symbolic link; nothing"
                    + " is loaded. Name all data directories in one statement, as in LOAD '/a', '/b'.")
                .formatted(directory));
      }
    }
  }

  /** Returns the files, ordered so that a point of a later file replaces one of an earlier file. */
  List<Path> files() {
    return List.copyOf(files);
  }

  /** Removes a file from those that are loaded. */
  void skip(Path file, Skip reason) {
    if (files.remove(file)) {
      record(file, reason);
    }
  }

  private void record(Path file, Skip reason) {
    skipped.computeIfAbsent(reason, any -> new ArrayList<>()).add(file);
  }

  /** Says how much was loaded and which files were skipped. */
  String summary(long points) {
    StringBuilder text =
        new StringBuilder(
            String.format(Locale.ROOT, "Loaded %,d points from %s.", points, count(files)));
    skipped.forEach(
        (reason, paths) ->
            text.append(
                " Skipped %s %s, such as %s."
                    .formatted(count(paths), reason.description, paths.get(0))));
    return text.toString();
  }

  private static String count(Collection<Path> files) {
    return String.format(Locale.ROOT, files.size() == 1 ? "%d file" : "%,d files", files.size());
  }

  /** Returns whether an IoTDB node could still be started from these files. */
  boolean belongToInstallation() {
    return dataDirectories.stream().anyMatch(IotdbInstallation::owns);
  }

  /**
   * Fails if an installation has other files now. Its IoTDB is then running, and a compaction may
   * have moved points from a file that was not listed yet to one that was passed already.
   */
  void requireUnchanged() throws StatusException {
    if (!belongToInstallation()) {
      return;
    }
    SourceFiles now = search(roots);
    skipped.getOrDefault(Skip.TABLES, List.of()).forEach(now.files::remove);
    if (!now.files.equals(files)) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "IoTDB has changed its files while they were loaded, so points may be missing. Stop"
              + " IoTDB and repeat the statement.");
    }
  }

  private static StatusException refused(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, why);
  }
}
