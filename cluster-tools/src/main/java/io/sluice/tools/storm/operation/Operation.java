package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;

/** One step of a storm. Immutable. */
public interface Operation {
  /** Returns the step as a line of the history. */
  String describe();

  /** Runs the step against the clusters and applies it to the model. */
  void run(Driver driver) throws ViolationException, IOException, InterruptedException;

  /** Returns how many times the step sends SIGKILL. */
  default int kills() {
    return 0;
  }
}
