package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.WaitingCopy;
import java.util.UUID;

/**
 * What the cluster remembers of one pipe of another cluster. A text that is not known is empty.
 *
 * @param retired whether the row was dropped or replaced; it is kept to recognize the sender
 */
public record Sender(
    Profile profile,
    Peer peer,
    Pipe.Status status,
    State state,
    String cause,
    Activity activity,
    boolean retired) {
  /** Returns the key of this sender in the image. */
  public String key() {
    return key(profile.clusterId().toString(), profile.pipe());
  }

  /** Returns the key of a pipe of a cluster. The keys of one cluster are adjacent. */
  public static String key(String clusterId, String pipe) {
    return clusterId + "/" + pipe;
  }

  /**
   * The pipe as its sender describes it.
   *
   * @param heartbeatIntervalSeconds 0 if the sender sends no heartbeats
   */
  public record Profile(
      UUID clusterId,
      String clusterName,
      String pipe,
      long pipeNumber,
      long pipeCreatedAtMs,
      String prefix,
      int heartbeatIntervalSeconds) {
    /** Returns whether this is no pipe, but stands for a {@link WaitingCopy} of the sender. */
    public boolean isWaitingCopy() {
      return WaitingCopy.hasPipeNumber(pipeNumber);
    }
  }

  /** The other end of the latest connection. */
  public record Peer(String address, String user, String certificate, String version) {}

  /**
   * Times in epoch milliseconds, and the backlog.
   *
   * @param lastDataMs 0 if no data has arrived
   * @param backlog null if it is not known
   */
  public record Activity(
      long firstContactMs, long lastContactMs, long lastDataMs, Backlog backlog) {}

  /** The data that the sender has not delivered yet. */
  public record Backlog(long bytes, long unsealedRows, long seconds, long liveSeconds) {
    /** Describes a backlog without a lag of its newest rows, which is not stored. */
    public Backlog(long bytes, long unsealedRows, long seconds) {
      this(bytes, unsealedRows, seconds, seconds);
    }
  }

  /** The states, from the worst to the best. The codes are stored. */
  public enum State {
    REFUSED(1),
    SILENT(2),
    BEHIND(3),
    ONLINE(4);

    private final int code;

    State(int code) {
      this.code = code;
    }

    /** Returns whether a sender in this state delivers nothing. */
    public boolean isOutage() {
      return this == REFUSED || this == SILENT;
    }

    /** Returns the number that stands for this state in a record. */
    public int code() {
      return code;
    }
  }
}
