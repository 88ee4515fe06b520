package io.sluice.confignode.core.backup;

import io.sluice.common.time.RetryDelay;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** Decides when a leader attempts the next backup. Thread-safe. */
public final class BackupSchedule {
  /** The joins of many edges share a backup. */
  static final long ACCESS_PAUSE_MS = 10_000;

  static final RetryDelay RETRY = new RetryDelay(2_000, 60_000);
  private static final long GRACE_MS = 600_000;

  private boolean requested;
  private long retryMs;
  private long pausedUntilMs = Long.MIN_VALUE;

  /** Makes a backup due that begins after this call. */
  public synchronized void request() {
    requested = true;
  }

  public synchronized boolean isRequested() {
    return requested;
  }

  /**
   * Returns whether an attempt should begin.
   *
   * @param epochMs the system clock, which may have jumped either way
   * @param nowMs a monotonic clock
   */
  public synchronized boolean isDue(
      BackupsImage backups, UUID access, long intervalMs, long epochMs, long nowMs) {
    boolean rested = nowMs >= pausedUntilMs;
    if (requested || !backups.isScheduled()) {
      return true;
    }
    if (backups.last().isEmpty()
        || !backups.failure().isEmpty()
        || backups.begun() > backups.completed()) {
      return rested || retryMs == 0;
    }
    BackupsImage.Completed last = backups.last().get();
    return Math.abs(epochMs - last.startedAtMs()) >= intervalMs
        || (rested && !last.access().equals(access));
  }

  public synchronized void begun() {
    requested = false;
  }

  public synchronized void succeeded(long nowMs) {
    retryMs = 0;
    pausedUntilMs = nowMs + ACCESS_PAUSE_MS;
  }

  public synchronized void failed(long nowMs) {
    retryMs = RETRY.following(retryMs);
    pausedUntilMs = nowMs + retryMs;
  }

  /** Returns the age at which the last backup is a problem. */
  public static long overdueMs(long intervalMs) {
    return 2 * intervalMs + GRACE_MS;
  }

  /** Returns a fingerprint of what must not wait for the next regular backup. */
  public static UUID access(ClusterImage image, String target) {
    List<Object> facts = new ArrayList<>(List.of(target));
    facts.addAll(image.revocations().keySet());
    facts.addAll(image.users().joins().tokens().keySet());
    if (image.users().joins().hasAuthorityForEdges()) {
      facts.add("authority");
    }
    image.users().joins().enrolments().values().forEach(edge -> facts.add(edge.key()));
    image
        .users()
        .users()
        .values()
        .forEach(
            user -> facts.add(user.name() + Arrays.hashCode(user.verifier().salt().toArray())));
    return UUID.nameUUIDFromBytes(
        facts.stream()
            .map(String::valueOf)
            .sorted()
            .collect(Collectors.joining(" "))
            .getBytes(StandardCharsets.UTF_8));
  }
}
