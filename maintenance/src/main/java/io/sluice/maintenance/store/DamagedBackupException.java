package io.sluice.maintenance.store;

import java.io.IOException;

/**
 * A part of a backup is missing, truncated or altered. A store that cannot be reached is not
 * damaged.
 */
public final class DamagedBackupException extends IOException {
  private static final String DAMAGED = "The backup is damaged. ";

  public DamagedBackupException(String detail) {
    super(DAMAGED + detail);
  }

  /** Returns the sentence that names the damaged part. */
  public String detail() {
    return getMessage().substring(DAMAGED.length());
  }

  /** Describes the damage of the object at {@code place}, which belongs to a node's file. */
  public static DamagedBackupException ofChunk(String place, String file, String damage) {
    return new DamagedBackupException(
        "%s, which holds a part of %s, %s.".formatted(place, file, damage));
  }
}
