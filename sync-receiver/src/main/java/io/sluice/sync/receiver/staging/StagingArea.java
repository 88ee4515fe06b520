package io.sluice.sync.receiver.staging;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.sync.Source;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The folder of files on their way in, and how much of it is spoken for. A file's full length is
 * reserved when it is admitted; files nobody is sending give way, oldest first. Thread-safe.
 */
public final class StagingArea {
  private static final String CONTENT = ".part";
  private static final String JOURNAL = ".chunks";

  /** The subdirectory for the files of IoTDB senders. */
  private static final String FOREIGN = "iotdb";

  /** Held and idle ones together: each held one has two files open. */
  static final int FILES_MAX = 4_096;

  private final Path folder;
  private final long bytesMax;

  /** Files a session holds. */
  private final Map<String, PartialFile> held = new HashMap<>();

  /** Reserved bytes of files nobody holds, oldest first. */
  private final LinkedHashMap<String, Long> idle = new LinkedHashMap<>();

  /** Files that a session will hold in a moment. */
  private final Set<String> opening = new HashSet<>();

  /** Of {@link #held}, those that are being made durable. */
  private final Set<PartialFile> syncing = new HashSet<>();

  /** The keys of the files that this process has admitted. */
  private final Map<String, ChangesetKey> keys = new HashMap<>();

  private final AtomicLong foreignConnections = new AtomicLong();

  private long reservedBytes;

  /** Another session took the file over. */
  public static final class TakenOverException extends IOException {
    TakenOverException(Path path) {
      super(path + " is being sent over another connection");
    }
  }

  /** The file could never fit. */
  public static final class TooLargeException extends Exception {
    TooLargeException(long lengthBytes, long bytesMax) {
      super("a file of " + lengthBytes + " bytes; staging takes " + bytesMax);
    }
  }

  private StagingArea(Path folder, long bytesMax) {
    this.folder = folder;
    this.bytesMax = bytesMax;
  }

  /** Takes over what an earlier run left in {@code folder}. */
  public static StagingArea open(Path folder, long bytesMax) throws IOException {
    Files.createDirectories(folder);
    DurableFiles.deleteTree(folder.resolve(FOREIGN));
    StagingArea area = new StagingArea(folder, bytesMax);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + CONTENT)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (Files.isRegularFile(file)) {
          area.idle.put(name.substring(0, name.length() - CONTENT.length()), Files.size(file));
        }
      }
    }
    for (long bytes : area.idle.values()) {
      area.reservedBytes += bytes;
    }
    return area;
  }

  /**
   * The file of {@code key}, with the bytes that are there, if there is room for all of it. A
   * session that held it loses it, once what is being made durable is.
   *
   * @return empty when there is no room now: ask again later
   */
  public Optional<PartialFile> admit(ChangesetKey key) throws TooLargeException, IOException {
    if (key.lengthBytes() > bytesMax) {
      throw new TooLargeException(key.lengthBytes(), bytesMax);
    }
    String name = key.fileName();
    PartialFile former;
    synchronized (this) {
      former = held.get(name);
      boolean reserved = former != null;
      if (opening.contains(name) || syncing.contains(former) || !reserved && !reserve(key)) {
        return Optional.empty();
      }
      held.remove(name);
      opening.add(name);
    }
    // Reading what is there may take the disk a while, and so may closing.
    PartialFile file = null;
    try {
      if (former != null) {
        former.close();
      }
      inherit(key);
      file = open(key);
      return Optional.of(file);
    } finally {
      opened(key, file);
    }
  }

  /**
   * Begins a new file with what has arrived of the same content in an earlier range. A slice of a
   * gap gets a new range whenever new rows overtake it. The bytes are copied, because a session may
   * still hold the earlier file, and opening the copy verifies them.
   */
  private void inherit(ChangesetKey key) throws IOException {
    String name = key.fileName();
    String earlier = register(key).map(ChangesetKey::fileName).orElse(null);
    if (earlier == null || Files.exists(folder.resolve(name + CONTENT))) {
      return;
    }
    try {
      // A checksum does not identify a file. It can only confirm that the remaining bytes match.
      long arrived = Files.size(folder.resolve(earlier + CONTENT));
      if (arrived > 0 && arrived < key.lengthBytes()) {
        ChunkJournal.copy(folder.resolve(earlier + JOURNAL), folder.resolve(name + JOURNAL), key);
        Files.copy(folder.resolve(earlier + CONTENT), folder.resolve(name + CONTENT));
        deleteIfIdle(earlier);
      }
    } catch (NoSuchFileException deletedMeanwhile) {
      Files.deleteIfExists(folder.resolve(name + JOURNAL));
    }
  }

  /** Returns the last earlier changeset with the same content. */
  private synchronized Optional<ChangesetKey> register(ChangesetKey key) {
    keys.put(key.fileName(), key);
    return keys.values().stream()
        .filter(key::repeats)
        .max(Comparator.comparingLong(ChangesetKey::end));
  }

  private synchronized void deleteIfIdle(String name) throws IOException {
    if (idle.containsKey(name)) {
      delete(name);
      reservedBytes -= idle.remove(name);
    }
  }

  private PartialFile open(ChangesetKey key) throws IOException {
    String name = key.fileName();
    return PartialFile.open(
        this, key, folder.resolve(name + CONTENT), folder.resolve(name + JOURNAL));
  }

  /**
   * @param file null when it could not be opened
   */
  private synchronized void opened(ChangesetKey key, PartialFile file) {
    String name = key.fileName();
    opening.remove(name);
    if (file == null) {
      idle.put(name, key.lengthBytes());
    } else {
      held.put(name, file);
    }
  }

  /** False when there is no room. */
  private boolean reserve(ChangesetKey key) throws IOException {
    String name = key.fileName();
    long hadBytes = idle.getOrDefault(name, 0L);
    if (!makeRoom(key.lengthBytes() - hadBytes, name)) {
      return false;
    }
    idle.remove(name);
    reservedBytes += key.lengthBytes() - hadBytes;
    return true;
  }

  private boolean makeRoom(long bytes, String keep) throws IOException {
    Iterator<Map.Entry<String, Long>> oldest = idle.entrySet().iterator();
    while (!fits(bytes, keep) && oldest.hasNext()) {
      Map.Entry<String, Long> victim = oldest.next();
      if (!victim.getKey().equals(keep)) {
        delete(victim.getKey());
        reservedBytes -= victim.getValue();
        oldest.remove();
      }
    }
    return fits(bytes, keep);
  }

  private boolean fits(long bytes, String name) {
    int others = held.size() + opening.size() + idle.size() - (idle.containsKey(name) ? 1 : 0);
    return reservedBytes + bytes <= bytesMax && others < FILES_MAX;
  }

  /** Returns the place for the files of one connection of an IoTDB sender. Does not block. */
  public IncomingFiles forForeignConnection() {
    String name = Long.toString(foreignConnections.incrementAndGet());
    return new IncomingFiles(this, folder.resolve(FOREIGN).resolve(name));
  }

  /** IoTDB announces no lengths, so its files are counted as they grow. */
  synchronized boolean reserveForeign(long bytes) throws IOException {
    boolean fits = makeRoom(bytes, "");
    if (fits) {
      reservedBytes += bytes;
    }
    return fits;
  }

  synchronized void releaseForeign(long bytes) {
    reservedBytes -= bytes;
  }

  /** Lengths of all files, as declared. */
  public synchronized long reservedBytes() {
    return reservedBytes;
  }

  synchronized void requireHeld(PartialFile file) throws TakenOverException {
    if (held.get(file.name()) != file) {
      throw new TakenOverException(file.path());
    }
  }

  synchronized void beginSync(PartialFile file) throws TakenOverException {
    requireHeld(file);
    syncing.add(file);
  }

  synchronized void endSync(PartialFile file) {
    syncing.remove(file);
  }

  synchronized void released(PartialFile file) {
    String name = file.name();
    if (held.remove(name, file)) {
      idle.put(name, file.key().lengthBytes());
    }
  }

  synchronized void discarded(PartialFile file) throws IOException {
    String name = file.name();
    if (held.remove(name, file)) {
      reservedBytes -= file.key().lengthBytes();
      delete(name);
    }
  }

  /** The source's pipe is no more: files of it that nobody is sending go. */
  public synchronized void forget(Source source) throws IOException {
    Iterator<Map.Entry<String, Long>> all = idle.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<String, Long> file = all.next();
      Path journal = folder.resolve(file.getKey() + JOURNAL);
      if (Files.exists(journal)
          && ChunkJournal.sourceOf(journal).filter(source::equals).isPresent()) {
        delete(file.getKey());
        reservedBytes -= file.getValue();
        all.remove();
      }
    }
  }

  private void delete(String name) throws IOException {
    keys.remove(name);
    Files.deleteIfExists(folder.resolve(name + CONTENT));
    Files.deleteIfExists(folder.resolve(name + JOURNAL));
  }
}
