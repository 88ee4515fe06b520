package io.sluice.common.sync;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The values of the sink attribute {@code free_delivered} (ADR 103). */
public enum FreeDelivered {
  /** The sender keeps everything. */
  FALSE,
  /** The sender frees what the receiver has confirmed. This is the default. */
  AUTO,
  /** The sender also relies on a receiver that confirms nothing, or that sends to it. */
  TRUE;

  /** A cluster with more senders frees nothing, whoever they are. */
  public static final int SENDERS_MAX = 4;

  /** Returns the value that a sink has. */
  public static FreeDelivered of(LinkAttributes sink) {
    return ofWord(sink.get(SinkAttribute.FREE_DELIVERED)).orElse(AUTO);
  }

  /** Returns the value that a word names, in any case. */
  public static Optional<FreeDelivered> ofWord(String word) {
    return Stream.of(values()).filter(value -> value.word().equalsIgnoreCase(word)).findFirst();
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
