package io.sluice.sync.sender.net;

import io.sluice.common.sync.RegionCompleteness;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.report.Shipped;
import java.util.Optional;

/** Sends one region through one pipe, in the protocol of its receiver. Thread-safe. */
public interface Feed {
  /** Starts to send, or retries at once. */
  void run();

  /** Stops sending. The position stays known. */
  void stop();

  /** Removes what the region and the receiver store of the pipe, which was dropped. */
  void drop();

  /** Ends the feed without telling the receiver. */
  void close();

  /** Reports that the region has grown, or that more of it is durable. Does not block. */
  void advanced();

  /** Sets the number of failures in a row, beyond the first, after which WARN becomes ERROR. */
  void retriesMax(int max);

  Health health();

  Shipped shipped();

  /** Returns the feed's state. May wait for the region. */
  FeedReport report();

  /** Returns what a Sluice receiver still lacks, once that is known. May wait for the region. */
  default Optional<RegionCompleteness> completeness() {
    return Optional.empty();
  }

  /** Sets a problem that the host has found by comparing the data with a Sluice receiver. */
  default void finding(Health found) {}

  /** Warns of a device that a Sluice receiver also gets from another sender. */
  default void overwritten(Frame.Shared shared) {}
}
