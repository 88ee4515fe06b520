package io.sluice.datanode.routing;

import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Chooses the nodes that one call tries: first the likeliest leader, then the leader that it names,
 * then the others. Rounds repeat with a pause and a refresh of the catalog between them, until the
 * region has had no leader for too long. Used by one thread.
 */
final class LeaderSearch {
  /** Limit of followed hints in one round, in case two nodes name each other. */
  private static final int HINTS_PER_ROUND_MAX = 4;

  private final UUID region;
  private final RegionRoutes routes;
  private final Deque<DataNodeLocation> round = new ArrayDeque<>();

  /** Nodes that did not answer in this round; hints to them are ignored. */
  private final Set<Integer> silent = new HashSet<>();

  private final Backoff backoff;
  private int hintsLeft;
  private boolean asked;
  private ElsewhereException last;

  /** Why a replica that was tried cannot be opened; null for none. */
  private String failure;

  record Candidate(int nodeId, RegionCall replica) {}

  LeaderSearch(UUID region, RegionRoutes routes) {
    this.region = region;
    this.routes = routes;
    this.backoff = Backoff.endless(routes.options().pauseMs());
  }

  /**
   * The next node to try.
   *
   * @throws StatusException code 306 when the time is up, 500 when the region was dropped
   */
  Candidate next() throws StatusException {
    while (round.isEmpty()) {
      if (asked) {
        giveUpOrPause();
      }
      asked = true;
      silent.clear();
      hintsLeft = HINTS_PER_ROUND_MAX;
      round.addAll(routes.likeliestFirst(region));
    }
    DataNodeLocation node = round.pop();
    return new Candidate(node.getId(), routes.replica(region, node));
  }

  /**
   * Records that a node could not serve the call.
   *
   * @throws StatusException code 306 when no other can: the only replica cannot be opened
   */
  void failed(Candidate candidate, ElsewhereException why) throws StatusException {
    last = why;
    if (why.failure() != null) {
      failure = why.failure();
      if (routes.replicas(region).size() == 1) {
        throw new StatusException(StatusCode.DISPATCH_ERROR, why.getMessage(), why);
      }
    }
    routes.doesNotLead(region, candidate.nodeId(), why.unanswered());
    if (why.unanswered()) {
      silent.add(candidate.nodeId());
    }
    if (why.leader().isPresent() && hintsLeft > 0 && !silent.contains(why.leader().getAsInt())) {
      hintsLeft--;
      int leader = why.leader().getAsInt();
      round.removeIf(node -> node.getId() == leader);
      routes.dataNode(leader).ifPresent(round::push);
    }
  }

  private void giveUpOrPause() throws StatusException {
    if (routes.leaderlessTooLong(region)) {
      throw new StatusException(
          StatusCode.DISPATCH_ERROR,
          "Region "
              + region
              + " has no leader that answers"
              + (last != null && last.unanswered() ? " (" + last.getMessage() + ")" : "")
              + (failure != null ? " and has failed " + failure : "")
              + "; please try again later",
          last);
    }
    backoff.pause(e -> new StatusException(StatusCode.INTERNAL_ERROR, "interrupted", e));
    routes.refreshCatalog(region);
  }
}
