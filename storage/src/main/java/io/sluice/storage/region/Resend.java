package io.sluice.storage.region;

import io.sluice.common.time.TimeRange;
import java.util.List;

/**
 * Rows of a region that a pipe sends again, as they are at a log index, in a changeset of their
 * own.
 *
 * @param index the changeset ends here
 */
public record Resend(long index, List<Part> parts) {
  public Resend {
    parts = List.copyOf(parts);
  }

  /** All series of a device within these times. */
  public record Part(String device, TimeRange times) {}
}
