package io.sluice.cli.server;

import java.util.function.BiConsumer;

/** The points that a server has. */
public interface StoredPoints {
  /**
   * Passes on the timestamp and the value of each point of a series between two times, both
   * included. The values are those of {@link ResultRows#values}, except that a DATE is a LocalDate.
   */
  void read(String series, long first, long last, BiConsumer<Long, Object> points)
      throws RefusedException, UnreachableException;
}
