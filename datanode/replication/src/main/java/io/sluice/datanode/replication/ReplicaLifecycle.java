package io.sluice.datanode.replication;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.group.LeftRegions;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.storage.region.LogSplitOrder;
import io.sluice.storage.region.RegionMember;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes, restarts, replaces and removes this node's replicas of logs, one at a time. Thread-safe.
 *
 * <p>A replica that has failed is made anew only if no entry can get lost by that. One that has
 * forgotten its log must not vote: it waits to be taken in by a leader. Of two members the other
 * one has every committed entry, and is the only one that can be elected.
 */
final class ReplicaLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaLifecycle.class);

  /** Members named to a replica that waits to be taken in. */
  private static final int WAITS = 0;

  /**
   * For which a call waits for its turn. The caller gives up after 10 s and asks again: calls that
   * waited on would take all threads there are for other nodes, heartbeats' too.
   */
  private static final long TURN_MS_MAX = 5_000;

  private final HostedReplicas replicas;
  private final FailedReplicas failed;
  private final Incarnations incarnations;

  /** Of those who ask for a replica to be made or removed, one comes in. */
  private final Semaphore turn = new Semaphore(1, true);

  private boolean closed;

  ReplicaLifecycle(HostedReplicas replicas, FailedReplicas failed, Incarnations incarnations) {
    this.incarnations = incarnations;
    this.replicas = replicas;
    this.failed = failed;
  }

  /**
   * Returns the running replica when there is one already. With a single member it leads on return.
   *
   * @param database of the log's region; empty for a log that regions are to share
   * @param members none for one that waits to be taken in
   * @throws StatusException also when others are being made or removed for too long
   */
  ReplicatedLog make(UUID id, String database, List<RegionMember> members) throws StatusException {
    Optional<ReplicatedLog> present = present(id);
    if (present.isPresent()) {
      return present.get();
    }
    takeTurn(id);
    try {
      return makeNow(id, database, members);
    } finally {
      turn.release();
    }
  }

  /** Makes the replica of a log from the regions that have left another one, unless it exists. */
  synchronized void makeFrom(LogSplitOrder split) throws StatusException {
    UUID id = split.newLog();
    checkOpen(id);
    Optional<String> failure = failed.reason(id);
    if (failure.isPresent()) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "log " + id + " has failed: " + failure.get());
    } else if (replicas.has(id)) {
      return;
    }
    LeftRegions regions =
        replicas
            .running(split.log())
            .flatMap(ReplicatedLog::sharing)
            .flatMap(all -> all.left(split.regions().keySet()))
            .orElseThrow(
                () ->
                    new StatusException(
                        StatusCode.INTERNAL_ERROR,
                        "the regions that leave log "
                            + split.log()
                            + " are not yet in files here"));
    try {
      replicas.makeFrom(id, split.log(), regions, split.members());
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "log " + id + " could not be created: " + e, e);
    } catch (InterruptedException e) {
      throw interrupted(id, e);
    }
  }

  /** See {@link HostedReplicas#move}. Does nothing if the log has changed since the copy began. */
  synchronized void move(LogMirror mirror) throws IOException, InterruptedException {
    if (!closed
        && present(mirror.id())
            .filter(log -> log.folder().equals(mirror.from().folders().folder(log.id())))
            .isPresent()) {
      replicas.move(mirror);
    }
  }

  /** See {@link HostedReplicas#removeOutdated()}. */
  synchronized void removeOutdated() throws IOException {
    if (!closed) {
      replicas.removeOutdated();
    }
  }

  private Optional<ReplicatedLog> present(UUID id) {
    return replicas.running(id).filter(log -> failed.reason(id).isEmpty());
  }

  private void takeTurn(UUID id) throws StatusException {
    try {
      if (turn.tryAcquire(TURN_MS_MAX, TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new StatusException(
        StatusCode.INTERNAL_ERROR,
        "region " + id + " stays as it is for now: other regions are being made or removed");
  }

  private synchronized ReplicatedLog makeNow(UUID id, String database, List<RegionMember> members)
      throws StatusException {
    Optional<ReplicatedLog> present = present(id);
    if (present.isPresent()) {
      return present.get();
    }
    checkOpen(id);
    replaceFailed(id, members.size());
    try {
      ReplicatedLog made = replicas.make(id, database, members);
      failed.opened(id);
      return made;
    } catch (IOException | RuntimeException e) {
      LOG.warn("Region {} of {} could not be made", id, database, e);
      discard(id);
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "region " + id + " could not be made: " + e, e);
    } catch (InterruptedException e) {
      discard(id);
      throw interrupted(id, e);
    }
  }

  private static StatusException interrupted(UUID id, InterruptedException e) {
    Thread.currentThread().interrupt();
    return new StatusException(
        StatusCode.INTERNAL_ERROR, "interrupted while region " + id + " was changed", e);
  }

  private void replaceFailed(UUID id, int members) throws StatusException {
    Optional<String> reason = failed.reason(id);
    if (reason.isEmpty()) {
      Optional<String> outage = replicas.outage(id).filter(why -> replicas.ids().contains(id));
      if (outage.isPresent()) {
        throw new StatusException(
            StatusCode.INTERNAL_ERROR, "region " + id + " is being opened again: " + outage.get());
      }
      return;
    }
    if (members != WAITS && members != 2) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "region " + id + " has failed: " + reason.get());
    }
    try {
      replicas.close(id);
      failed.setAside(id);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "region " + id + " could not be set aside: " + e, e);
    } catch (InterruptedException e) {
      throw interrupted(id, e);
    }
  }

  private void discard(UUID id) {
    try {
      replicas.remove(id);
    } catch (IOException | RuntimeException e) {
      LOG.warn("Region {}: what was made of it is cleared away later", id, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops the replica and removes its files and log; nothing happens when there is none. */
  void remove(UUID id) throws StatusException {
    takeTurn(id);
    try {
      removeNow(id);
    } finally {
      turn.release();
    }
  }

  private synchronized void removeNow(UUID id) throws StatusException {
    if (!replicas.has(id) && failed.reason(id).isEmpty()) {
      return;
    }
    checkOpen(id);
    try {
      replicas.remove(id);
      failed.delete(id);
      incarnations.forget(id);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "region " + id + " could not be removed: " + e, e);
    } catch (InterruptedException e) {
      throw interrupted(id, e);
    }
  }

  private void checkOpen(UUID id) throws StatusException {
    if (closed) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "region " + id + " stays as it is: this node is stopping");
    }
  }

  /**
   * The replica is to be made anew. It takes part until the others have let it go, so that they do
   * not lose their majority by it; of two it ends at once, since there is no other way.
   */
  synchronized void reportFailed(UUID id, String why) throws IOException, InterruptedException {
    Optional<ReplicatedLog> log = replicas.running(id);
    if (log.isEmpty() || closed) {
      return;
    }
    if (log.get().others().size() == 1) {
      replicas.close(id);
    }
    failed.add(id, why);
  }

  /** See {@link HostedReplicas#reopen}. */
  synchronized void reopen(UUID id) throws InterruptedException {
    if (!closed && replicas.ids().contains(id)) {
      replicas.reopen(id);
    }
  }

  /** Waits for what is under way; from then on no replica is made, started again or removed. */
  synchronized void beginClose() {
    closed = true;
  }
}
