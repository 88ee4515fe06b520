package io.sluice.sync.receiver.port;

import io.sluice.common.sync.Source;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * The receiving cluster's files that are corrupt, that no other replica has, and whose rows one
 * sending cluster brought. Calls may block. Thread-safe.
 */
public interface CorruptFiles {
  /**
   * @param origin that sending cluster
   */
  List<CorruptFile> of(UUID origin, String database) throws TargetUnavailableException;

  /**
   * Returns the paths of the series that a file may hold: all that its sender has written there.
   */
  List<String> possibleSeries(UUID origin, String database, CorruptFile file)
      throws TargetUnavailableException;

  /** A path where rows may be put on their way in; it does not exist. */
  Path scratch() throws IOException;

  /**
   * Takes down what one region of the sender has of a file's times; once all of them have said so,
   * it takes the file's place.
   *
   * @param rows a whole TsFile, which stays its owner's; null: none that are not here already
   * @param sentFromMs rows before it the sender does not have any more, or does not send
   * @param force whether the operator accepts the loss of unreadable points that the sender lacks
   * @param again whether the same was said before and answered {@link Repaired.State#WORKS}
   */
  Repaired repair(
      String database,
      CorruptFile file,
      Source source,
      Path rows,
      long sentFromMs,
      boolean force,
      boolean again)
      throws TargetUnavailableException;
}
