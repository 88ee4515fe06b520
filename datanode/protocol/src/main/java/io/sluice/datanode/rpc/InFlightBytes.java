package io.sluice.datanode.rpc;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The node's budget for client frames. A frame's whole length is reserved before its first byte is
 * kept, so those that hold a part never wait for each other; who does not fit waits in line.
 * Thread-safe.
 */
public final class InFlightBytes {
  private final long bytesMax;
  private final Deque<Reservation> line = new ArrayDeque<>();
  private long used;

  public InFlightBytes(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * @param bytes at most the whole budget
   * @param whenGranted called once, later and on another thread, if the result is not granted yet
   */
  public synchronized Reservation reserve(long bytes, Runnable whenGranted) {
    Reservation reservation = new Reservation(bytes, whenGranted);
    if (line.isEmpty() && used + bytes <= bytesMax) {
      used += bytes;
      reservation.state = State.GRANTED;
    } else {
      line.add(reservation);
    }
    return reservation;
  }

  /** Returns whether a reservation waits for memory. */
  public synchronized boolean isContended() {
    return !line.isEmpty();
  }

  /** Bytes reserved now. */
  synchronized long used() {
    return used;
  }

  private void release(Reservation reservation) {
    List<Reservation> granted = List.of();
    synchronized (this) {
      if (reservation.state == State.WAITING) {
        line.remove(reservation);
      } else if (reservation.state == State.GRANTED) {
        used -= reservation.bytes;
      }
      reservation.state = State.RELEASED;
      if (!line.isEmpty()) {
        granted = grantNext();
      }
    }
    granted.forEach(next -> next.whenGranted.run());
  }

  private List<Reservation> grantNext() {
    List<Reservation> granted = new ArrayList<>();
    while (!line.isEmpty() && used + line.peek().bytes <= bytesMax) {
      Reservation next = line.poll();
      next.state = State.GRANTED;
      used += next.bytes;
      granted.add(next);
    }
    return granted;
  }

  private enum State {
    WAITING,
    GRANTED,
    RELEASED
  }

  /** One frame's share of the budget. */
  public final class Reservation {
    private final long bytes;
    private final Runnable whenGranted;
    private volatile State state = State.WAITING;

    private Reservation(long bytes, Runnable whenGranted) {
      this.bytes = bytes;
      this.whenGranted = whenGranted;
    }

    public boolean granted() {
      return state == State.GRANTED;
    }

    /** Gives the bytes back, or leaves the line; further calls do nothing. */
    public void release() {
      InFlightBytes.this.release(this);
    }
  }
}
