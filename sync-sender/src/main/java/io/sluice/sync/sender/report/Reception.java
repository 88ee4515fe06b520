package io.sluice.sync.sender.report;

/** How a receiver has answered the latest heartbeat of a pipe that has reached it. */
public enum Reception {
  UNKNOWN,
  ACCEPTED,
  REFUSED
}
