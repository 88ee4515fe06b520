package io.sluice.storage.region;

import java.util.List;
import java.util.UUID;

/**
 * One replica of a region, as the node that holds it sees it.
 *
 * @param region the Raft group's id
 * @param leads whether it leads and takes writes
 * @param term the Raft term it is in
 * @param running false once its Raft server has ended, until it is started again
 * @param members the members in its log, with the Raft addresses known here; empty for a replica
 *     that waits to be added
 * @param formerMembers the old members during a change; otherwise none
 * @param appliedIndex the last log index that readers see
 * @param durableIndex end of the last durable range, 0 before the first
 * @param impairment why it could not serve all requests as the leader; null if it could
 */
public record ReplicaState(
    UUID region,
    boolean leads,
    long term,
    boolean running,
    List<RegionMember> members,
    List<Integer> formerMembers,
    long appliedIndex,
    long durableIndex,
    String impairment) {}
