package io.sluice.storage.region.scrub;

import java.io.IOException;

/** The backups can be read, but they cannot supply one file. */
public final class NoIntactCopyException extends IOException {
  public NoIntactCopyException(String reason) {
    super(reason);
  }

  public NoIntactCopyException() {
    this("no scheduled backup has it");
  }
}
