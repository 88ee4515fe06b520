package io.sluice.datanode.mqtt;

import io.sluice.datanode.ingest.WriteQueue;
import io.sluice.datanode.write.WriteOutcome;

/**
 * What became of one message.
 *
 * @param repeatable whether a new delivery of the message would store no point twice
 * @param ignored whether it was skipped on purpose
 */
record MessageOutcome(WriteOutcome write, boolean repeatable, boolean ignored)
    implements WriteQueue.Result {
  static final MessageOutcome IGNORED = new MessageOutcome(WriteOutcome.DONE, true, true);

  /** Returns the outcome of a message that must be written again. */
  static MessageOutcome failed(WriteOutcome cause) {
    return new MessageOutcome(cause, false, false);
  }
}
