package io.sluice.sync.receiver.net;

import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.sync.repair.RowsPart;
import io.sluice.sync.receiver.port.CorruptFiles;
import io.sluice.sync.receiver.port.SenderUsers.Act;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names corrupt files to the sender whose rows they held, and takes in what that one brings for
 * them: one TsFile at a time on this node, which begins anew after a lost connection. Used on the
 * session's lane.
 */
final class RepairHandler {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private final SessionHost host;
  private final FedDatabases fed;
  private final SenderIdentity identity;

  /** Null while nothing is brought. */
  private Arriving arriving;

  RepairHandler(SessionHost host, FedDatabases fed, SenderIdentity identity) {
    this.host = host;
    this.fed = fed;
    this.identity = identity;
  }

  static boolean isFor(Frame.FromSender frame) {
    return frame instanceof Frame.CorruptWanted
        || frame instanceof Frame.Repair
        || frame instanceof Frame.UnselectedWanted;
  }

  /**
   * @param frame one of those {@link #isFor} is true of
   */
  Frame.FromReceiver answer(Frame.FromSender frame) throws TargetUnavailableException, IOException {
    if (frame instanceof Frame.UnselectedWanted wanted) {
      return unselected(wanted);
    }
    Frame.Asker asker =
        frame instanceof Frame.CorruptWanted wanted
            ? wanted.asker()
            : ((Frame.Repair) frame).asker();
    Optional<String> database = fed.databaseOf(asker);
    if (database.isEmpty()) {
      // A new region is compared before its feed has come here: no file has rows of it.
      return frame instanceof Frame.Repair
          ? FedDatabases.neverFed(asker)
          : new Frame.CorruptFiles(List.of());
    }
    CorruptFiles files = host.cluster().corrupt();
    if (frame instanceof Frame.Repair repair) {
      return identity.owner().owns(fed.history())
          ? repair(files, database.get(), repair)
          : new Frame.Refused(Refusal.CREDENTIALS, identity.owner().refusal());
    }
    List<CorruptFile> corrupt = files.of(asker.source().clusterId(), database.get());
    return new Frame.CorruptFiles(corrupt.stream().limit(CorruptFile.NAMED_MAX).toList());
  }

  private Frame.FromReceiver unselected(Frame.UnselectedWanted wanted)
      throws TargetUnavailableException {
    Optional<String> database = fed.databaseOf(wanted.asker());
    if (database.isEmpty()) {
      return FedDatabases.neverFed(wanted.asker());
    }
    PatternSet selected = new PatternSet(wanted.patterns());
    String below = wanted.prefix() + ".";
    return new Frame.Unselected(
        host
            .cluster()
            .corrupt()
            .possibleSeries(wanted.asker().source().clusterId(), database.get(), wanted.file())
            .stream()
            .filter(
                path -> !path.startsWith(below) || !selected.matches(wanted.prefix().unmap(path)))
            .count());
  }

  private Frame.FromReceiver repair(CorruptFiles files, String database, Frame.Repair repair)
      throws TargetUnavailableException, IOException {
    RowsPart part = repair.part();
    boolean again = arriving != null && arriving.whole && arriving.endsWith(repair);
    if (!again) {
      if (part.offset() == 0 && !begin(files, repair)) {
        return new Frame.Wait();
      }
      if (arriving == null || !arriving.take(repair)) {
        close();
        return DigestHandler.refused("part of a file at " + part.offset() + " that does not fit");
      }
      if (!arriving.whole) {
        return new Frame.RepairAnswer(Repaired.MORE);
      }
      Frame.Refused refused = arriving.path == null ? null : lackingToWrite(arriving.path);
      if (refused != null) {
        close();
        return refused;
      }
    }
    Repaired repaired =
        files.repair(
            database,
            repair.file(),
            repair.asker().source(),
            arriving.path,
            part.sentFromMs(),
            repair.force(),
            again);
    if (repaired.state() == Repaired.State.WORKS) {
      return new Frame.Wait();
    }
    close();
    return new Frame.RepairAnswer(repaired);
  }

  private Frame.Refused lackingToWrite(Path rows) throws IOException {
    return identity.lacking(host.splitter().seriesOf(rows).stream(), Act.WRITE);
  }

  /** False when another connection brings rows now. */
  private boolean begin(CorruptFiles files, Frame.Repair repair) throws IOException {
    close();
    if (!host.repairing().tryAcquire()) {
      return false;
    }
    try {
      arriving = new Arriving(repair, repair.part().lengthBytes() == 0 ? null : files.scratch());
    } finally {
      if (arriving == null) {
        host.repairing().release();
      }
    }
    return true;
  }

  /** What has been brought and is not taken down is gone. */
  void close() {
    if (arriving != null) {
      arriving.discard();
      arriving = null;
      host.repairing().release();
    }
  }

  /** A TsFile on its way in. */
  private static final class Arriving {
    private final Frame.Repair first;

    /** Null when there is nothing to bring. */
    private final Path path;

    private final FileChannel channel;
    private final CRC32C crc = new CRC32C();
    private long heldBytes;
    private boolean whole;

    Arriving(Frame.Repair first, Path path) throws IOException {
      this.first = first;
      this.path = path;
      this.channel =
          path == null
              ? null
              : FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** False when it is not the next part of this file. */
    boolean take(Frame.Repair repair) throws IOException {
      RowsPart part = repair.part();
      if (whole || !sameFile(repair) || part.offset() != heldBytes) {
        return false;
      }
      if (channel != null) {
        ByteBuffer bytes = part.bytes().duplicate();
        crc.update(bytes.duplicate());
        while (bytes.hasRemaining()) {
          heldBytes += channel.write(bytes);
        }
      }
      if (part.last()) {
        if (channel != null) {
          channel.force(true);
          channel.close();
        }
        whole = channel == null || (int) crc.getValue() == part.crc32c();
        return whole;
      }
      return true;
    }

    /** Whether that is its last part, once more. */
    boolean endsWith(Frame.Repair repair) {
      return sameFile(repair)
          && repair.part().offset() + repair.part().bytes().remaining() == heldBytes
          && repair.part().last();
    }

    private boolean sameFile(Frame.Repair repair) {
      return repair.asker().equals(first.asker())
          && repair.file().equals(first.file())
          && repair.part().lengthBytes() == first.part().lengthBytes()
          && repair.part().crc32c() == first.part().crc32c();
    }

    void discard() {
      if (channel != null) {
        try {
          channel.close();
          Files.deleteIfExists(path);
        } catch (IOException e) {
          LOG.warn("{} stays until the next start", path, e);
        }
      }
    }
  }
}
