package io.sluice.common.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small text file in which a node keeps state across restarts. It consists of a line with the
 * format's version, the lines of its owner, and a {@linkplain ChecksummedText checksum}. A write
 * replaces the file atomically, and is durable on return.
 *
 * <p>A file is <em>damaged</em> if its checksum is wrong, its version is unknown, or the owner's
 * parser rejects its lines. The owner states what that means by its choice of a method:
 *
 * <ul>
 *   <li>{@link #read} fails, and tells the operator what to do.
 *   <li>{@link #readIfIntact} treats it as missing, but fails after an error of the disk.
 *   <li>{@link #readHint} logs it and continues as if there were no file. It is for state whose
 *       loss costs only time or traffic, and so is {@link #writeHint}.
 * </ul>
 *
 * @param version the version that is written, or 0 for a format without that line. All earlier
 *     versions are read too.
 */
public record StateFile(Path path, int version) {
  private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);

  /** Refers to a file of version 1. */
  public StateFile(Path path) {
    this(path, 1);
  }

  /** Refers to a file whose format was released without a version. */
  public static StateFile unversioned(Path path) {
    return new StateFile(path, 0);
  }

  /** Converts the owner's lines. It rejects them by throwing any unchecked exception. */
  @FunctionalInterface
  public interface Parser<T> {
    T parse(List<String> lines);
  }

  /** The file could be read, but its content cannot be used. */
  public static final class DamagedException extends IOException {
    DamagedException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** Parses lines of the form {@code name=value}. */
  public static Map<String, String> fields(List<String> lines) {
    Map<String, String> fields = new HashMap<>();
    for (String line : lines) {
      int equals = line.indexOf('=');
      fields.put(line.substring(0, equals), line.substring(equals + 1));
    }
    return fields;
  }

  /**
   * Returns the content, or nothing if there is no file.
   *
   * @param remedy the sentences that end the message of a {@link DamagedException}
   */
  public <T> Optional<T> read(Parser<T> parser, String remedy) throws IOException {
    String text;
    try {
      text = new String(Files.readAllBytes(path), UTF_8);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    String body =
        ChecksummedText.open(text)
            .orElseThrow(() -> damaged("its checksum does not match", remedy, null));
    if (version > 0
        && IntStream.rangeClosed(1, version).noneMatch(known -> body.startsWith(header(known)))) {
      throw damaged("its version is unknown, perhaps that of a later release", remedy, null);
    }
    try {
      // String.lines() would also end a line at a carriage return within a value.
      List<String> lines = List.of(body.split("\n", -1));
      return Optional.of(parser.parse(lines.subList(version > 0 ? 1 : 0, lines.size() - 1)));
    } catch (RuntimeException e) {
      throw damaged("a value is missing or invalid", remedy, e);
    }
  }

  /** Returns the content, or nothing if the file is missing or damaged. */
  public <T> Optional<T> readIfIntact(Parser<T> parser) throws IOException {
    try {
      return read(parser, "");
    } catch (DamagedException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the content, or nothing after any failure.
   *
   * @param consequence the sentence that ends the warning
   */
  public <T> Optional<T> readHint(Parser<T> parser, String consequence) {
    try {
      return read(parser, consequence);
    } catch (DamagedException e) {
      LOG.warn("{}", e.getMessage());
    } catch (IOException e) {
      LOG.warn("Cannot read {}: {}. {}", path, FileTrouble.textOf(e), consequence);
    }
    return Optional.empty();
  }

  /** Replaces the file. Each of the {@code lines} ends with a line feed. */
  public void write(CharSequence lines) throws IOException {
    DurableFiles.replace(path, sealed(lines));
  }

  /** Like {@link #write}, for a file that only the owner of its directory may read. */
  public void writePrivately(CharSequence lines) throws IOException {
    DurableFiles.replacePrivately(path, sealed(lines));
  }

  /**
   * Replaces the file, and creates its directory if necessary. Returns false after a failure.
   *
   * @param consequence the sentence that ends the warning
   */
  public boolean writeHint(CharSequence lines, String consequence) {
    try {
      Files.createDirectories(directory());
      write(lines);
      return true;
    } catch (IOException e) {
      LOG.warn("Cannot write {}: {}. {}", path, FileTrouble.textOf(e), consequence);
      return false;
    }
  }

  /** Removes the file durably, if there is one. */
  public void delete() throws IOException {
    Files.deleteIfExists(path);
    if (Files.exists(directory())) {
      DurableFiles.syncFolder(directory());
    }
  }

  private Path directory() {
    return path.toAbsolutePath().getParent();
  }

  private byte[] sealed(CharSequence lines) {
    return ChecksummedText.seal(header(version) + lines);
  }

  private static String header(int version) {
    return version == 0 ? "" : "version=" + version + "\n";
  }

  private DamagedException damaged(String reason, String remedy, Throwable cause) {
    return new DamagedException("%s is damaged (%s). %s".formatted(path, reason, remedy), cause);
  }
}
