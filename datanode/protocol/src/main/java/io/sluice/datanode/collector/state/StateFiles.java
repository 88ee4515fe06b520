package io.sluice.datanode.collector.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.value.Fields;
import io.sluice.datanode.collector.core.Progress;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.port.StateStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the state of one collector in a directory. The progress changes every second, so it
 * alternates between two blocks of one file. That costs one write, and works on a full disk. Not
 * thread-safe.
 */
public final class StateFiles implements StateStore {
  private static final Logger LOG = LoggerFactory.getLogger(StateFiles.class);
  private static final String DIRECTORY = "collectors";
  private static final String PROGRESS = "progress";
  private static final int PROGRESS_VERSION = 3;
  private static final int SUBSCRIPTION_VERSION = 2;
  private static final int HEADER_BYTES = 2 * Integer.BYTES;
  private static final int BLOCK_BYTES = 4_096;

  private final Path progressFile;
  private final Path subscriptionFile;
  private Block latest;
  private Optional<Subscription> subscription;
  private boolean allocated;

  private record Block(long serial, Progress progress, String ticket, String path) {}

  /**
   * Reads the state of the collector with a path. Damaged files count as missing, which leads to a
   * new subscription.
   */
  public static StateFiles of(Path systemDirectory, String path) {
    return new StateFiles(
        systemDirectory
            .resolve(DIRECTORY)
            .resolve(UUID.nameUUIDFromBytes(path.getBytes(UTF_8)).toString()),
        path);
  }

  /** Returns the paths of the collectors whose end is not recorded in their series. */
  public static List<String> unfinishedPaths(Path systemDirectory) {
    try (Stream<Path> directories = Files.list(systemDirectory.resolve(DIRECTORY))) {
      return directories
          .flatMap(one -> latestIn(read(one.resolve(PROGRESS))).stream())
          .filter(
              block ->
                  !block.progress.gaps().isOpen() || !block.progress.gaps().unwritten().isEmpty())
          .map(Block::path)
          .toList();
    } catch (IOException e) {
      LOG.debug("There is no state of collectors", e);
      return List.of();
    }
  }

  private static Optional<Block> latestIn(byte[] blocks) {
    return Stream.of(0, BLOCK_BYTES)
        .flatMap(
            offset ->
                decode(
                    blocks,
                    offset,
                    PROGRESS_VERSION,
                    version ->
                        in ->
                            new Block(
                                in.readLong(),
                                StateCodec.readProgress(in, version),
                                in.readUTF(),
                                in.readUTF()))
                    .stream())
        .max(Comparator.comparingLong(Block::serial));
  }

  StateFiles(Path directory, String path) {
    progressFile = directory.resolve(PROGRESS);
    subscriptionFile = directory.resolve("subscription");
    byte[] blocks = read(progressFile);
    allocated = blocks.length == 2 * BLOCK_BYTES;
    latest = latestIn(blocks).orElse(new Block(0, Progress.NONE, "", path));
    subscription =
        decode(
            read(subscriptionFile),
            0,
            SUBSCRIPTION_VERSION,
            version -> in -> StateCodec.readSubscription(in, version));
    if ((latest.serial == 0 && blocks.length > 0)
        || (subscription.isEmpty() && Files.exists(subscriptionFile))) {
      LOG.warn(
          "A file in {} is damaged, so the collector subscribes again and records a gap",
          directory);
    }
  }

  @Override
  public Progress progress() {
    return latest.progress;
  }

  @Override
  public Optional<Subscription> subscription() {
    return subscription;
  }

  @Override
  public String ticket() {
    return latest.ticket;
  }

  @Override
  public void save(Progress progress) throws IOException {
    write(new Block(latest.serial + 1, progress, latest.ticket, latest.path));
  }

  @Override
  public void save(Subscription changed) throws IOException {
    createDirectory();
    DurableFiles.replace(
        subscriptionFile, encode(SUBSCRIPTION_VERSION, out -> StateCodec.write(out, changed)));
    subscription = Optional.of(changed);
  }

  /** A ticket that does not fit is dropped, so its session is not resumed. */
  @Override
  public void saveTicket(String ticket) throws IOException {
    write(
        new Block(
            latest.serial + 1,
            latest.progress,
            ticket.length() <= BLOCK_BYTES / 2 ? ticket : "",
            latest.path));
  }

  private void write(Block block) throws IOException {
    ByteBuffer bytes =
        ByteBuffer.allocate(BLOCK_BYTES)
            .put(
                0,
                encode(
                    PROGRESS_VERSION,
                    out -> {
                      out.writeLong(block.serial);
                      StateCodec.write(out, block.progress);
                      out.writeUTF(block.ticket);
                      out.writeUTF(block.path);
                    }));
    if (allocated && Files.exists(progressFile)) {
      try (FileChannel file = FileChannel.open(progressFile, StandardOpenOption.WRITE)) {
        while (bytes.hasRemaining()) {
          file.write(bytes, block.serial % 2 * BLOCK_BYTES + bytes.position());
        }
        file.force(false);
      }
    } else {
      createDirectory();
      DurableFiles.replace(
          progressFile,
          ByteBuffer.allocate(2 * BLOCK_BYTES).put(bytes.array()).put(bytes.array()).array());
      allocated = true;
    }
    latest = block;
  }

  private void createDirectory() throws IOException {
    Path directory = progressFile.getParent();
    if (!Files.exists(progressFile)) {
      DurableFiles.makePrivate(directory);
      DurableFiles.syncFolder(directory.getParent());
      DurableFiles.syncFolder(directory.getParent().getParent());
    }
  }

  private static byte[] read(Path file) {
    try {
      return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    } catch (IOException e) {
      LOG.warn("Cannot read the state of a collector: {}", FileTrouble.textOf(e));
      return new byte[0];
    }
  }

  private static byte[] encode(int version, Fields.Writer encoder) throws IOException {
    var buffer = new ByteArrayOutputStream();
    buffer.write(new byte[HEADER_BYTES]);
    buffer.write(version);
    encoder.write(new DataOutputStream(buffer));
    byte[] bytes = buffer.toByteArray();
    int length = bytes.length - HEADER_BYTES;
    ByteBuffer.wrap(bytes).putInt(length).putInt(checksum(bytes, HEADER_BYTES, length));
    return bytes;
  }

  private static <T> Optional<T> decode(
      byte[] bytes, int offset, int latestVersion, IntFunction<Fields.Reader<T>> decoders) {
    int start = offset + HEADER_BYTES;
    try (var in = new DataInputStream(new ByteArrayInputStream(bytes, offset, bytes.length))) {
      int length = in.readInt();
      boolean intact =
          length > 0
              && length <= bytes.length - start
              && in.readInt() == checksum(bytes, start, length);
      int version = in.readByte();
      return intact && version >= 1 && version <= latestVersion
          ? Optional.of(decoders.apply(version).read(in))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static int checksum(byte[] bytes, int offset, int length) {
    var crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }
}
