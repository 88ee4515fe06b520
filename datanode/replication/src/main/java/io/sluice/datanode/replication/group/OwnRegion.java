package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.raft.ResultMessage;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.image.WritePart;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;

/** The one region of a log that carries no other: its store is the log's, which opens it. */
final class OwnRegion implements LogRegions {
  /** Whether files are to be merged is looked at this often. */
  private static final long MERGES_CHECK_MS = 2_000;

  private final RegionReplica replica;

  /** Of the chores thread. */
  private long mergesCheckAtMs = Long.MIN_VALUE;

  OwnRegion(RegionReplica replica) {
    this.replica = replica;
  }

  @Override
  public Collection<RegionReplica> all() {
    return List.of(replica);
  }

  @Override
  public Optional<RegionReplica> find(UUID region) {
    return region.equals(replica.id()) ? Optional.of(replica) : Optional.empty();
  }

  @Override
  public Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed)
      throws IOException {
    return new ResultMessage(
        replica.apply(at, entry.getLogData().asReadOnlyByteBuffer(), proposed, part(entry)));
  }

  static WritePart part(StateMachineLogEntryProto entry) {
    return entry.getClientId().isEmpty()
        ? null // of before writes had identities, or a leader's own
        : WritePart.of(ClientId.valueOf(entry.getClientId()).getUuid(), entry.getCallId());
  }

  @Override
  public void passed(TermIndex at) {
    replica.passed(at);
  }

  @Override
  public CompletableFuture<ApplyResult> beginTerm() {
    return replica.beginTerm();
  }

  @Override
  public void copyFrom(int leader) {
    // The log's image is the region's.
  }

  @Override
  public void reopen() {
    replica.reopened();
  }

  @Override
  public void release() {
    // Threads wait in the log's store only.
  }

  @Override
  public void tick(long nowMs) {
    if (!replica.idle()) {
      replica.tick(nowMs);
    }
    if (nowMs >= mergesCheckAtMs) {
      mergesCheckAtMs = nowMs + MERGES_CHECK_MS;
      replica.lookForMerges();
    }
  }

  @Override
  public void passDurably() {
    // The log's manifest is the region's, and says so already.
  }
}
