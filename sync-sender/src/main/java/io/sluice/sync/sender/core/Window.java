package io.sluice.sync.sender.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The ranges that are announced and not yet applied, in order. Owned by one feed. */
final class Window {
  /** One range; {@code lengthBytes} 0 means that it holds nothing to ship. */
  private static final class Changeset {
    final long token;
    final long end;
    final long lengthBytes;
    long acceptedOffset = -1;
    long deliveredBytes;
    boolean streaming;
    boolean streamed;

    Changeset(long token, long end, long lengthBytes) {
      this.token = token;
      this.end = end;
      this.lengthBytes = lengthBytes;
      this.streamed = lengthBytes == 0;
    }
  }

  private final ArrayDeque<Changeset> changesets = new ArrayDeque<>();

  int size() {
    return changesets.size();
  }

  boolean isEmpty() {
    return changesets.isEmpty();
  }

  void add(long token, long end, long lengthBytes) {
    changesets.add(new Changeset(token, end, lengthBytes));
  }

  /** The receiver will take the file from this offset on. */
  void accepted(long end, long offset) {
    for (Changeset changeset : changesets) {
      if (changeset.end == end) {
        changeset.acceptedOffset = offset;
        changeset.streamed |= offset == changeset.lengthBytes;
      }
    }
  }

  void delivered(long end, long bytes) {
    for (Changeset changeset : changesets) {
      if (changeset.end == end) {
        changeset.deliveredBytes += bytes;
        return;
      }
    }
  }

  /** Returns the total size of the files. */
  long lengthBytes() {
    return changesets.stream().mapToLong(changeset -> changeset.lengthBytes).sum();
  }

  /** Returns how much of the files the receiver has. */
  long receivedBytes() {
    long bytes = 0;
    for (Changeset changeset : changesets) {
      bytes += Math.max(0, changeset.acceptedOffset) + changeset.deliveredBytes;
    }
    return bytes;
  }

  void streamed(long token) {
    for (Changeset changeset : changesets) {
      if (changeset.token == token) {
        changeset.streaming = false;
        changeset.streamed = true;
      }
    }
  }

  /** The next file to stream, null for none: one at a time, in order. */
  FeedEffect.Stream nextToStream() {
    for (Changeset changeset : changesets) {
      if (!changeset.streamed) {
        if (changeset.streaming || changeset.acceptedOffset < 0) {
          return null;
        }
        changeset.streaming = true;
        return new FeedEffect.Stream(changeset.token, changeset.acceptedOffset);
      }
    }
    return null;
  }

  /** Removes ranges that end at or below {@code end}; returns the tokens of their files. */
  List<Long> applied(long end) {
    List<Long> tokens = new ArrayList<>();
    Iterator<Changeset> all = changesets.iterator();
    while (all.hasNext()) {
      Changeset changeset = all.next();
      if (changeset.end <= end) {
        all.remove();
        if (changeset.lengthBytes > 0) {
          tokens.add(changeset.token);
        }
      }
    }
    return tokens;
  }

  boolean allStreamed() {
    return changesets.stream().allMatch(changeset -> changeset.streamed);
  }

  /** Whether a file is being streamed, or is streamed and not yet applied. */
  boolean travelling() {
    return changesets.stream()
        .anyMatch(
            changeset -> changeset.lengthBytes > 0 && (changeset.streaming || changeset.streamed));
  }

  /** End of the oldest range, 0 when there is none. */
  long oldestEnd() {
    return changesets.isEmpty() ? 0 : changesets.peek().end;
  }

  void clear() {
    changesets.clear();
  }
}
