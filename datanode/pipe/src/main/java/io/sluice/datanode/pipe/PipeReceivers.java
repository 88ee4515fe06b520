package io.sluice.datanode.pipe;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.sync.repair.RowsPart;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.ExpiryCutoffs;
import io.sluice.datanode.verify.Receiver;
import io.sluice.datanode.verify.RowsFiles;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.SinkTarget;
import io.sluice.sync.sender.net.ReceiverQuestions;
import io.sluice.sync.sender.port.TlsContexts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Connects to receivers of this cluster's pipes, in the same way as their senders. Thread-safe. */
final class PipeReceivers implements Receiver.Reaching, SinkProbe {
  private final UUID clusterId;
  private final SyncSender sender;
  private final TlsContexts tls;
  private final TimePrecision precision;

  PipeReceivers(UUID clusterId, SyncSender sender, TlsContexts tls, TimePrecision precision) {
    this.tls = tls;
    this.precision = precision;
    this.clusterId = clusterId;
    this.sender = sender;
  }

  @Override
  public Receiver reach(
      long pipeNumber, UUID region, String database, Supplier<List<HostPort>> alsoAt)
      throws StatusException {
    try {
      PathPrefix prefix = sender.prefixOf(pipeNumber);
      Frame.Asker asker =
          new Frame.Asker(new Source(clusterId, region), pipeNumber, prefix.map(database));
      Receiver receiver = new Asked(sender.compare(pipeNumber, alsoAt), asker, precision);
      return prefix.isNone() ? receiver : new PrefixedReceiver(receiver, prefix);
    } catch (IOException e) {
      throw refused(e);
    }
  }

  @Override
  public void requireUnrestricted(long pipeNumber) throws StatusException {
    try {
      sender.requireUnrestricted(pipeNumber);
    } catch (IOException e) {
      throw refused(e);
    }
  }

  @Override
  public Optional<UUID> lastClusterAt(HostPort sink) {
    return sender.lastClusterAt(sink);
  }

  @Override
  public UUID clusterAt(SinkTarget target) throws IOException {
    return sender.clusterAt(target);
  }

  @Override
  public boolean isIotdb(SinkTarget target) {
    return sender.isIotdb(target);
  }

  @Override
  public Optional<String> joinedTrustStore(String name) {
    return tls.joinedTrustStore(name);
  }

  private static StatusException refused(IOException e) {
    return new StatusException(
        StatusCode.PIPE_ERROR, "cannot query the receiver: " + e.getMessage(), e);
  }

  private record Asked(ReceiverQuestions receiver, Frame.Asker asker, TimePrecision precision)
      implements Receiver {
    @Override
    public UUID clusterId() {
      return receiver.receiver();
    }

    @Override
    public String named() {
      return receiver.named();
    }

    @Override
    public List<RangeHash> ranges(List<DigestSpans> parts) throws StatusException {
      try {
        return receiver.ask(new Frame.DigestsWanted(asker, parts), Frame.Digests.class).hashes();
      } catch (IOException e) {
        throw refused(e);
      }
    }

    @Override
    public RowPage rows(DigestPart part, TimeRange span) throws StatusException {
      try {
        return receiver.ask(new Frame.RowsWanted(asker, part, span), Frame.Rows.class).page();
      } catch (IOException e) {
        throw refused(e);
      }
    }

    @Override
    public Optional<ToLongFunction<String>> cutoffs() throws StatusException {
      try {
        if (receiver.version() < Opening.VERSION_5) {
          return Optional.empty();
        }
        ExpiryCutoffs cutoffs =
            receiver.ask(new Frame.TtlsWanted(asker), Frame.Ttls.class).cutoffs();
        return Optional.of(device -> cutoffs.firstShownTime(device, precision));
      } catch (IOException e) {
        throw refused(e);
      }
    }

    @Override
    public List<CorruptFile> corrupt() throws StatusException {
      try {
        return receiver.ask(new Frame.CorruptWanted(asker), Frame.CorruptFiles.class).files();
      } catch (IOException e) {
        throw refused(e);
      }
    }

    @Override
    public OptionalLong unselectedSeries(CorruptFile file, PipeScope scope) throws StatusException {
      try {
        if (receiver.version() < Opening.VERSION_4) {
          return OptionalLong.empty();
        }
        var question =
            new Frame.UnselectedWanted(
                asker, file, scope.prefix(), scope.selection().patternsForFrame());
        return OptionalLong.of(receiver.ask(question, Frame.Unselected.class).series());
      } catch (IOException e) {
        throw refused(e);
      }
    }

    @Override
    public Repaired repair(CorruptFile file, RowsFiles.Written rows, long sentFromMs, boolean force)
        throws StatusException {
      try {
        boolean salvages = receiver.version() >= Opening.VERSION_7;
        if (!salvages && !force && sentFromMs > file.times().first()) {
          return Repaired.not(
              "not repaired, because the sender lacks some of its times. A receiver older than 0.6.0 would discard all points of these times, even the readable ones. Upgrade it, or restore the file from a backup");
        }
        return rows == null
            ? bring(
                file, new RowsPart(0, 0, sentFromMs, 0, ByteBuffer.allocate(0)), force && salvages)
            : bring(file, rows, sentFromMs, force && salvages);
      } catch (IOException e) {
        throw refused(e);
      }
    }

    private Repaired bring(CorruptFile file, RowsFiles.Written rows, long sentFromMs, boolean force)
        throws IOException {
      if (rows.lengthBytes() > RowsPart.LENGTH_BYTES_MAX) {
        throw new IOException("rows of " + rows.lengthBytes() + " bytes for one corrupt file");
      }
      Repaired repaired = Repaired.MORE;
      long offset = 0;
      try (FileChannel in = FileChannel.open(rows.path(), StandardOpenOption.READ)) {
        while (repaired.state() == Repaired.State.MORE && offset < rows.lengthBytes()) {
          ByteBuffer bytes = ByteBuffer.allocate(RowsPart.BYTES_MAX);
          while (bytes.hasRemaining() && in.read(bytes) >= 0) {
            // A short read is not the end of the file.
          }
          bytes.flip();
          int length = bytes.remaining();
          repaired =
              bring(
                  file,
                  new RowsPart(rows.lengthBytes(), rows.crc32c(), sentFromMs, offset, bytes),
                  force);
          offset += length;
        }
      }
      return repaired;
    }

    private Repaired bring(CorruptFile file, RowsPart part, boolean force) throws IOException {
      return receiver
          .ask(new Frame.Repair(asker, file, part, force), Frame.RepairAnswer.class)
          .repaired();
    }

    @Override
    public long exchangedBytes() {
      return receiver.exchangedBytes();
    }

    @Override
    public void close() {
      receiver.close();
    }
  }
}
