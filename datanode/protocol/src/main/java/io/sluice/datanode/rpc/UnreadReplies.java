package io.sluice.datanode.rpc;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Replies that clients have not taken whole yet. They stand in memory: while they are more than the
 * limit, the client that has taken nothing for the longest loses its connection, so that some that
 * have stopped do not keep others from their answers. Thread-safe.
 */
final class UnreadReplies {
  /** A client that has taken something this lately is only slow. */
  static final long STALLED_MS = 10_000;

  private final long bytesMax;
  private final Set<ReplyWriter> writers = ConcurrentHashMap.newKeySet();
  private final AtomicLong bytes = new AtomicLong();

  UnreadReplies(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  void add(ReplyWriter writer, long replyBytes, long nowMs) {
    writers.add(writer);
    if (bytes.addAndGet(replyBytes) > bytesMax) {
      writers.stream()
          .filter(one -> nowMs - one.takenMs() >= STALLED_MS)
          .min(Comparator.comparingLong(ReplyWriter::takenMs))
          .ifPresent(
              one -> one.giveUp("it takes no more of its reply, and others wait for the memory"));
    }
  }

  void remove(ReplyWriter writer, long replyBytes) {
    writers.remove(writer);
    bytes.addAndGet(-replyBytes);
  }

  /** Bytes of replies being written now. */
  long bytes() {
    return bytes.get();
  }
}
