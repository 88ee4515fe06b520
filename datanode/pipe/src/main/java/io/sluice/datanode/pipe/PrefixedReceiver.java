package io.sluice.datanode.pipe;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.digest.DigestLimits;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.outgoing.OutgoingFile;
import io.sluice.datanode.verify.Receiver;
import io.sluice.datanode.verify.RowsFiles;
import io.sluice.sync.sender.port.ChangesetFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.ToLongFunction;

/**
 * Adds a pipe's prefix to the questions and rows for its receiver. Hashes contain no device paths,
 * so the answers need no translation.
 */
record PrefixedReceiver(Receiver receiver, PathPrefix prefix) implements Receiver {

  /** Asks about the first parts only if the longer paths exceed the limit of a question. */
  @Override
  public List<RangeHash> ranges(List<DigestSpans> parts) throws StatusException {
    List<DigestSpans> asked = new ArrayList<>();
    int chars = 0;
    for (DigestSpans spans : parts) {
      DigestPart part = atReceiver(spans.part());
      chars += part.chars();
      if (chars > DigestLimits.CHARS_MAX && !asked.isEmpty()) {
        break;
      }
      asked.add(new DigestSpans(part, spans.spans()));
    }
    return receiver.ranges(asked);
  }

  @Override
  public RowPage rows(DigestPart part, TimeRange span) throws StatusException {
    return receiver.rows(atReceiver(part), span);
  }

  @Override
  public Optional<ToLongFunction<String>> cutoffs() throws StatusException {
    return receiver.cutoffs().map(cutoffs -> device -> cutoffs.applyAsLong(prefix.map(device)));
  }

  private DigestPart atReceiver(DigestPart part) {
    return new DigestPart(prefix.map(part.device()), part.measurements(), part.types());
  }

  @Override
  public Repaired repair(CorruptFile file, RowsFiles.Written rows, long sentFromMs, boolean force)
      throws StatusException {
    if (rows == null) {
      return receiver.repair(file, null, sentFromMs, force);
    }
    try (ChangesetFile copy =
        new OutgoingFile(rows.path(), rows.lengthBytes(), rows.crc32c()).withPrefix(prefix)) {
      return receiver.repair(
          file,
          new RowsFiles.Written(copy.path(), copy.lengthBytes(), copy.crc32c()),
          sentFromMs,
          force);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.PIPE_ERROR, "cannot add the prefix to the rows: " + e.getMessage(), e);
    }
  }

  @Override
  public List<CorruptFile> corrupt() throws StatusException {
    return receiver.corrupt();
  }

  @Override
  public OptionalLong unselectedSeries(CorruptFile file, PipeScope scope) throws StatusException {
    return receiver.unselectedSeries(file, scope);
  }

  @Override
  public UUID clusterId() {
    return receiver.clusterId();
  }

  @Override
  public String named() {
    return receiver.named();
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
