package io.sluice.sim.raft;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;

/**
 * The members of a group.
 *
 * @param former the old members during a change, whose majority is needed too; otherwise none
 */
public record Membership(Set<Integer> members, Set<Integer> former) {
  /** Returns the members that an entry names. */
  public static Membership of(LogEntryProto entry) {
    RaftConfigurationProto named = entry.getConfigurationEntry();
    return new Membership(nodes(named.getPeersList()), nodes(named.getOldPeersList()));
  }

  private static Set<Integer> nodes(List<RaftPeerProto> peers) {
    return peers.stream()
        .map(peer -> Integer.valueOf(peer.getAddress()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  LogEntryProto.Builder entry() {
    return LogEntryProto.newBuilder()
        .setConfigurationEntry(
            RaftConfigurationProto.newBuilder()
                .addAllPeers(peers(members))
                .addAllOldPeers(peers(former)));
  }

  private static List<RaftPeerProto> peers(Set<Integer> nodes) {
    return nodes.stream()
        .map(node -> RaftPeerProto.newBuilder().setAddress(node.toString()).build())
        .toList();
  }

  public boolean isStable() {
    return former.isEmpty();
  }

  /** Returns the old and the new members. */
  public Set<Integer> all() {
    Set<Integer> all = new TreeSet<>(members);
    all.addAll(former);
    return all;
  }

  /** Returns the highest value that a majority of both the old and the new members has reached. */
  long majority(ToLongFunction<Integer> value) {
    return Math.min(
        majority(members, value), isStable() ? Long.MAX_VALUE : majority(former, value));
  }

  private static long majority(Set<Integer> nodes, ToLongFunction<Integer> value) {
    return nodes.stream().mapToLong(value).sorted().toArray()[(nodes.size() - 1) / 2];
  }
}
