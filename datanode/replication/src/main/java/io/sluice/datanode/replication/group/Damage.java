package io.sluice.datanode.replication.group;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.raft.log.CorruptLogException;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.manifest.CorruptManifestException;
import java.io.IOException;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.protocol.exceptions.ChecksumException;

/** Tells damaged files, which stay so, from a disk that fails for a while. */
public final class Damage {
  private Damage() {}

  /** Returns whether the failure comes from the content of a file, or from a missing one. */
  public static boolean caused(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CorruptLogException
          || cause instanceof CorruptedFileException
          || cause instanceof ChecksumException
          || cause instanceof CorruptManifestException
          || cause instanceof RegionRefusedException) {
        return true;
      }
    }
    return false;
  }

  /** Describes a failure for an operator. */
  public static String describe(Throwable failure) {
    return failure instanceof IOException ? FileTrouble.textOf(failure) : failure.toString();
  }
}
