package io.sluice.sync.receiver.net;

import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.frame.RowContent;
import io.sluice.common.sync.rows.RowDecoder;
import io.sluice.common.sync.rows.RowFormat;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.sync.receiver.core.SessionEffect;
import io.sluice.sync.receiver.core.SessionEvent;
import io.sluice.sync.receiver.port.CorruptChangesetException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * The streamed rows of one session, from their frames to their parts. Rows wait in encoded form,
 * and are decoded when it is their turn and the node has memory for them. If memory is plentiful,
 * the next ones are decoded while the regions load the last. Used on the session's lane.
 */
final class IncomingRows {
  /** What a waiting changeset takes besides its content. */
  private static final int OVERHEAD_BYTES = 128;

  private final RowMemory memory;
  private final ChangesetParts parts;
  private final Consumer<SessionEvent> session;
  private final RowDecoder decoder;
  private final Queue<Encoded> waiting = new ArrayDeque<>();
  private ByteArrayOutputStream arriving = new ByteArrayOutputStream();
  private int encodedBytes;

  /** The changesets that precede {@link #waiting} and are decoded already. */
  private final Queue<Decoded> ahead = new ArrayDeque<>();

  private int aheadWeight;

  /** Why the first waiting changeset cannot be decoded, or null. */
  private CorruptChangesetException malformed;

  /** The split that waits for memory, or null. */
  private SessionEffect.SplitRows deferred;

  /** The end of the last changeset that had no rows. */
  private long lastOtherEnd;

  private static final class Encoded {
    final Frame.RowRange range;
    final byte[] content;

    Encoded(Frame.RowRange range, byte[] content) {
      this.range = range;
      this.content = content;
    }
  }

  private record Decoded(Frame.RowRange range, List<SeriesPoints> columns) {}

  IncomingRows(
      RowMemory memory, ChangesetParts parts, Consumer<SessionEvent> session, int protocolVersion) {
    this.decoder = new RowDecoder(RowFormat.ofProtocol(protocolVersion));
    this.memory = memory;
    this.parts = parts;
    this.session = session;
  }

  /** Keeps the content of a frame with rows, and passes every announcement on to the session. */
  void receive(Frame.FromSender frame) {
    if (frame instanceof Frame.RowPart part) {
      append(part.content(), 0);
    } else if (frame instanceof Frame.RowRange range) {
      if (append(range.content(), OVERHEAD_BYTES)) {
        var announced =
            new Frame.RowRange(
                range.start(), range.end(), range.epoch(), range.weight(), ByteBuffer.allocate(0));
        waiting.add(new Encoded(announced, arriving.toByteArray()));
        arriving = new ByteArrayOutputStream();
        session.accept(new SessionEvent.Received(announced));
        decodeAhead();
      }
    } else {
      if (frame instanceof Frame.FileBegin file) {
        lastOtherEnd = file.end();
      } else if (frame instanceof Frame.Passed passed) {
        lastOtherEnd = passed.end();
      }
      session.accept(new SessionEvent.Received(frame));
    }
  }

  private boolean append(ByteBuffer content, int overheadBytes) {
    int bytes = content.remaining() + overheadBytes;
    if (encodedBytes + bytes > RowContent.UNAPPLIED_BYTES_MAX) {
      session.accept(
          new SessionEvent.Failed(
              Refusal.PROTOCOL,
              "more than " + RowContent.UNAPPLIED_BYTES_MAX + " bytes of rows are not applied"));
      return false;
    }
    if (!memory.encodedBytes().tryAcquire(bytes)) {
      session.accept(
          new SessionEvent.Failed(
              Refusal.UNAVAILABLE,
              "the receiver has no memory for more rows now; the sender will retry"));
      return false;
    }
    encodedBytes += bytes;
    arriving.write(
        content.array(), content.arrayOffset() + content.position(), content.remaining());
    return true;
  }

  /** Returns whether all changesets after the index had rows. */
  boolean onlyRowsAfter(long index) {
    return lastOtherEnd <= index;
  }

  void split(SessionEffect.SplitRows split) {
    deferred = split;
    resume();
  }

  /** Carries out the split that waits for memory, if there is memory now. */
  void resume() {
    SessionEffect.SplitRows split = deferred;
    if (split == null) {
      return;
    }
    int held =
        ahead.stream()
            .filter(decoded -> decoded.range().end() <= split.end())
            .mapToInt(decoded -> decoded.range().weight())
            .sum();
    if (!memory.decodedWeight().tryAcquire(split.weight() - held)) {
      return;
    }
    deferred = null;
    aheadWeight -= held;
    parts.splitRows(
        split, () -> decodeUpTo(split.end()), () -> memory.decodedWeight().release(split.weight()));
    decodeAhead();
  }

  private List<SeriesPoints> decodeUpTo(long end) throws CorruptChangesetException {
    List<SeriesPoints> columns = new ArrayList<>();
    while (!ahead.isEmpty() && ahead.peek().range().end() <= end) {
      columns.addAll(ahead.remove().columns());
    }
    while (!waiting.isEmpty() && waiting.peek().range.end() <= end) {
      columns.addAll(decodeNext().columns());
    }
    return columns;
  }

  private void decodeAhead() {
    while (deferred == null && malformed == null && !waiting.isEmpty()) {
      int weight = waiting.peek().range.weight();
      if (weight > RowContent.JOINED_WEIGHT_MAX - aheadWeight || !memory.tryAcquireAhead(weight)) {
        return;
      }
      aheadWeight += weight;
      try {
        ahead.add(decodeNext());
      } catch (CorruptChangesetException e) {
        // It is reported in its turn, after the earlier changesets have been applied.
        aheadWeight -= weight;
        memory.decodedWeight().release(weight);
      }
    }
  }

  private Decoded decodeNext() throws CorruptChangesetException {
    if (malformed != null) {
      throw malformed;
    }
    Encoded next = waiting.element();
    List<SeriesPoints> columns;
    try {
      columns = RowContent.decode(decoder, next.content, next.range.weight());
    } catch (IOException e) {
      malformed = new CorruptChangesetException("the rows are malformed: " + e.getMessage(), e);
      throw malformed;
    }
    waiting.remove();
    release(next.content.length + OVERHEAD_BYTES);
    return new Decoded(next.range, columns);
  }

  private void release(int bytes) {
    encodedBytes -= bytes;
    memory.encodedBytes().release(bytes);
  }

  /** Discards the rows that are not being applied, because the session has ended. */
  void close() {
    waiting.clear();
    arriving = new ByteArrayOutputStream();
    release(encodedBytes);
    ahead.clear();
    memory.decodedWeight().release(aheadWeight);
    aheadWeight = 0;
    if (deferred != null) {
      long end = deferred.end();
      deferred = null;
      session.accept(new SessionEvent.NotSplit(end));
    }
  }
}
