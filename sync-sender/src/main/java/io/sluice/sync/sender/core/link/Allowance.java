package io.sluice.sync.sender.core.link;

/** The data that a sink's budget and schedule allow. Heartbeats are always allowed. */
public enum Allowance {
  EVERYTHING,
  PRIORITY_ONLY,
  NOTHING
}
