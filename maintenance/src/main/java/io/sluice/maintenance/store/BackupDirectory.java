package io.sluice.maintenance.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A directory with the numbered backups of one cluster, locked while it is open. */
public final class BackupDirectory implements BackupSource, BackupTarget {
  private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);

  private static final String LOCK = "sluice-backups.lock";
  private static final String PREFIX = "backup-";
  private static final String PENDING = "pending";
  private static final String COPY = ".copy";

  private final Path directory;
  private final FileChannel lock;
  private final DirectoryChunks chunks;

  private BackupDirectory(Path directory, FileChannel lock, boolean shared) throws IOException {
    this.directory = directory;
    this.lock = lock;
    if (lock.tryLock(0, Long.MAX_VALUE, shared) == null) {
      LOG.warn("Waiting for another command that is using {}", directory);
      lock.lock(0, Long.MAX_VALUE, shared);
    }
    List<Integer> numbers = numbers();
    FileTime lastBackup =
        numbers.isEmpty()
            ? FileTime.fromMillis(0)
            : Files.getLastModifiedTime(indexFile(numbers.get(numbers.size() - 1)));
    this.chunks = new DirectoryChunks(directory.resolve("chunks"), lastBackup);
  }

  /**
   * Opens a directory in order to add a backup, and creates it if necessary.
   *
   * @throws IOException if it holds other files, or the backups of another cluster
   */
  public static BackupDirectory forWriting(Path directory, UUID clusterId) throws IOException {
    PrivateFiles.createDirectories(directory);
    if (!Files.exists(directory.resolve(LOCK))
        && !list(directory, "(?!lost\\+found$|" + Pattern.quote(LOCK) + "$).*").isEmpty()) {
      throw new IOException(
          directory + " is not empty and is not a backup directory. Choose an empty directory.");
    }
    BackupDirectory opened =
        new BackupDirectory(directory, PrivateFiles.create(directory.resolve(LOCK)), false);
    Optional<UUID> owner = opened.earlier().stream().map(BackupIndex::clusterId).findFirst();
    if (owner.isPresent() && !owner.get().equals(clusterId)) {
      opened.close();
      throw new IOException(
          ("%s holds backups of another cluster, %s. This node belongs to cluster %s. Use a"
                  + " separate directory for each cluster.")
              .formatted(directory, owner.get(), clusterId));
    }
    return opened;
  }

  /**
   * Opens a directory, which may be read-only, in order to read its backups.
   *
   * @throws IOException if it has no complete backup
   */
  public static BackupDirectory forReading(Path directory) throws IOException {
    // If the empty lock file was not copied with the backups, an index stands in for it.
    Path lock =
        Stream.concat(Stream.of(directory.resolve(LOCK)), list(directory, PREFIX + "\\d+").stream())
            .filter(Files::exists)
            .findFirst()
            .orElseThrow(
                () ->
                    new IOException(
                        "%s is not a backup directory: it has no file %s."
                            .formatted(directory, LOCK)));
    BackupDirectory opened = new BackupDirectory(directory, FileChannel.open(lock), true);
    for (Path copy : opened.orphanedCopies()) {
      LOG.warn(
          "The index beside {} is missing. Unless you have deleted that backup, remove {} from the name of this file.",
          copy,
          COPY);
    }
    if (opened.numbers().isEmpty()) {
      opened.close();
      throw new IOException(
          directory
              + " has no complete backup. The first backup was interrupted, or not every node of"
              + " the cluster was backed up.");
    }
    return opened;
  }

  @Override
  public ChunkStore chunks() {
    return chunks;
  }

  @Override
  public List<Integer> numbers() throws IOException {
    return list(directory, PREFIX + "[1-9]\\d{0,8}").stream()
        .map(file -> Integer.valueOf(file.getFileName().toString().substring(PREFIX.length())))
        .sorted()
        .toList();
  }

  @Override
  public BackupIndex index(int number) throws IOException {
    if (!Files.exists(indexFile(number))) {
      throw new IOException(
          "%s has no backup %d. Its backups are %s.".formatted(directory, number, numbers()));
    }
    return readEither(indexFile(number));
  }

  private static BackupIndex readEither(Path file) throws IOException {
    try {
      return BackupIndex.read(file);
    } catch (IOException e) {
      BackupIndex copy = readIfPossible(copyOf(file)).orElseThrow(() -> e);
      LOG.warn("{} Its copy is used, and no point is lost.", FileTrouble.textOf(e));
      return copy;
    }
  }

  private static Path copyOf(Path index) {
    return index.resolveSibling(index.getFileName() + COPY);
  }

  @Override
  public Optional<String> indexDamage(int number) throws IOException {
    Path file = indexFile(number);
    return (index(number).stripes().isEmpty() ? Stream.of(file) : Stream.of(file, copyOf(file)))
        .filter(each -> readIfPossible(each).isEmpty())
        .map(each -> each + ", a copy of its index, was altered or removed, or is unreadable.")
        .findFirst();
  }

  @Override
  public List<NodeBackup> pending() {
    return readIfPossible(directory.resolve(PENDING)).map(BackupIndex::nodes).orElse(List.of());
  }

  @Override
  public List<BackupIndex> earlier() throws IOException {
    Stream<BackupIndex> latest =
        numbers().stream()
            .sorted(Comparator.reverseOrder())
            .map(this::indexFile)
            .flatMap(file -> readIfPossible(file).or(() -> readIfPossible(copyOf(file))).stream())
            .limit(1);
    return Stream.concat(readIfPossible(directory.resolve(PENDING)).stream(), latest).toList();
  }

  private static Optional<BackupIndex> readIfPossible(Path file) {
    try {
      return Files.exists(file) ? Optional.of(BackupIndex.read(file)) : Optional.empty();
    } catch (IOException e) {
      LOG.info("Skipping {}", file, e);
      return Optional.empty();
    }
  }

  @Override
  public void savePending(BackupIndex index) throws IOException {
    chunks.sync();
    PrivateFiles.replace(directory.resolve(PENDING), index::writeTo);
    DurableFiles.syncFolder(directory);
  }

  @Override
  public int complete(BackupIndex index) throws IOException {
    int number = numbers().stream().max(Integer::compare).orElse(0) + 1;
    savePending(index);
    PrivateFiles.replace(copyOf(indexFile(number)), index::writeTo);
    Files.move(directory.resolve(PENDING), indexFile(number), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(directory);
    return number;
  }

  /** Deletes the indexes of all but the latest {@code count} backups, and returns their numbers. */
  public List<Integer> keepLatest(int count) throws IOException {
    List<Integer> numbers = numbers();
    List<Integer> old = numbers.subList(0, Math.max(0, numbers.size() - count));
    for (int number : old) {
      Files.delete(indexFile(number));
    }
    DurableFiles.syncFolder(directory);
    return old;
  }

  /** Deletes the chunks that no index lists. If that cannot be determined, logs a warning. */
  public void deleteUnusedChunks() {
    try {
      long[] used = {};
      for (Path file : list(directory, PREFIX + "\\d+|" + PENDING)) {
        used = withHashPrefixesOf(readEither(file), used);
      }
      for (Path copy : orphanedCopies()) {
        Files.delete(copy);
      }
      chunks.retain(used);
    } catch (IOException e) {
      LOG.warn("Unused files in {} were not deleted. {}", directory, FileTrouble.textOf(e));
    }
  }

  private List<Path> orphanedCopies() throws IOException {
    return list(directory, PREFIX + "\\d+" + Pattern.quote(COPY)).stream()
        .filter(
            copy ->
                Files.notExists(
                    copy.resolveSibling(copy.getFileName().toString().replace(COPY, ""))))
        .toList();
  }

  /** Adds the first 64 bits of the hash of each chunk to a sorted array. */
  private static long[] withHashPrefixesOf(BackupIndex index, long[] known) {
    LongStream added =
        index
            .chunks()
            .mapToLong(StoredFile.Chunk::hash0)
            .filter(prefix -> Arrays.binarySearch(known, prefix) < 0);
    long[] all = LongStream.concat(Arrays.stream(known), added).toArray();
    Arrays.sort(all);
    return all;
  }

  private Path indexFile(int number) {
    return directory.resolve(PREFIX + number);
  }

  /** Returns the entries whose names match; none if the directory does not exist. */
  static List<Path> list(Path directory, String regex) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    Predicate<String> matches = Pattern.compile(regex).asMatchPredicate();
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(entry -> matches.test(entry.getFileName().toString())).toList();
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
