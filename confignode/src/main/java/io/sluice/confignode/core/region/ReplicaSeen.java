package io.sluice.confignode.core.region;

import io.sluice.common.config.HostPort;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One replica as its DataNode described it last.
 *
 * @param leads as the DataNode believes: of two the one with the higher term is right
 * @param running false once its Raft server has ended
 * @param members who takes part by its log, with the Raft addresses known there; empty when the
 *     DataNode did not say
 * @param appliedIndex of the last log entry it has applied
 * @param failure not running: why it cannot be opened; running: why it is still being copied from
 *     another replica; null when neither is so, or not known
 * @param impairment why it could not serve all requests as the leader; null if it could
 * @param formerMembers the old members while its log changes them; otherwise none
 */
public record ReplicaSeen(
    int dataNode,
    boolean leads,
    long term,
    boolean running,
    SortedMap<Integer, HostPort> members,
    long appliedIndex,
    String failure,
    String impairment,
    Set<Integer> formerMembers) {
  public ReplicaSeen {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /** Without an impairment or a change of members. */
  public ReplicaSeen(
      int dataNode,
      boolean leads,
      long term,
      boolean running,
      SortedMap<Integer, HostPort> members,
      long appliedIndex,
      String failure) {
    this(dataNode, leads, term, running, members, appliedIndex, failure, null, Set.of());
  }

  /** Without a failure. */
  public ReplicaSeen(
      int dataNode,
      boolean leads,
      long term,
      boolean running,
      SortedMap<Integer, HostPort> members,
      long appliedIndex) {
    this(dataNode, leads, term, running, members, appliedIndex, null);
  }

  /** Its DataNode cannot open it: it has to be made anew, or its files to be brought back. */
  public boolean failed() {
    return !running && failure != null;
  }

  /** It runs, and is still being given what the region holds. */
  public boolean catchingUp() {
    return running && failure != null;
  }

  /** Returns whether it could serve all requests as the leader. */
  public boolean canLead() {
    return running && impairment == null;
  }

  /** Returns what an operator should know about it, or null. */
  public String message() {
    return failure != null ? failure : impairment;
  }

  /** Who leads by what was seen. */
  public static Optional<ReplicaSeen> leader(List<ReplicaSeen> replicas) {
    return replicas.stream()
        .filter(replica -> replica.leads() && replica.running())
        .max(Comparator.comparingLong(ReplicaSeen::term));
  }

  public static Optional<ReplicaSeen> at(List<ReplicaSeen> replicas, int dataNode) {
    return replicas.stream().filter(replica -> replica.dataNode() == dataNode).findFirst();
  }
}
