package io.sluice.storage.read;

import io.sluice.common.memory.Reservation;

/** Grants everything, whatever limit it claims to have, and remembers the most. */
final class CountingAccount implements Reservation.Account {
  private final long bytesMax;
  long bytes;
  long peakBytes;

  CountingAccount(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  @Override
  public void growTo(long total) {
    bytes = total;
    peakBytes = Math.max(peakBytes, total);
  }

  @Override
  public void shrinkTo(long total) {
    bytes = total;
  }

  @Override
  public long bytesMax() {
    return bytesMax;
  }
}
