package io.sluice.sync.sender.core.link;

/**
 * The owner of one sink's link on this node. All feeds and heartbeats of the sink take their turns
 * here, so the number of databases changes neither the queue on the link nor the cost of a lasting
 * failure. Thread-safe.
 */
public record LinkScheduler(ConnectTurns connects, SendTurns sends, RoundTrip roundTrip) {
  public LinkScheduler() {
    this(new ConnectTurns(), new SendTurns(), new RoundTrip());
  }
}
