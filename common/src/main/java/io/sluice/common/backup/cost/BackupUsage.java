package io.sluice.common.backup.cost;

import java.util.Arrays;

/**
 * What backups have asked of their target. Providers charge for it.
 *
 * @param checkedBytes the part of the downloads that was for the regular check
 */
public record BackupUsage(
    long requests, long uploadedBytes, long downloadedBytes, long checkedBytes) {
  public static final BackupUsage NONE = new BackupUsage(0, 0, 0, 0);

  public BackupUsage plus(BackupUsage other) {
    return new BackupUsage(
        requests + other.requests,
        uploadedBytes + other.uploadedBytes,
        downloadedBytes + other.downloadedBytes,
        checkedBytes + other.checkedBytes);
  }

  /** Returns the four numbers, separated by spaces. */
  public String text() {
    return requests + " " + uploadedBytes + " " + downloadedBytes + " " + checkedBytes;
  }

  /** Reads the fields of {@link #text} from a position. */
  public static BackupUsage parse(String[] fields, int first) {
    long[] numbers = Arrays.stream(fields, first, first + 4).mapToLong(Long::parseLong).toArray();
    return new BackupUsage(numbers[0], numbers[1], numbers[2], numbers[3]);
  }
}
