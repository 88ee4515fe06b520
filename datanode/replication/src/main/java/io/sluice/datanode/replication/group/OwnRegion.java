package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.catchup.ImageCopy;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.raft.ResultMessage;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.store.IncomingImage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;

/** The one region of a log that carries no other: its store is the log's. */
final class OwnRegion implements LogRegions {
  /** Whether files are to be merged is looked at this often. */
  private static final long MERGES_CHECK_MS = 2_000;

  private final RegionReplica replica;
  private final ImageCopy images;
  private final IncomingImage incoming;

  /** Of the chores thread. */
  private long mergesCheckAtMs = Long.MIN_VALUE;

  OwnRegion(RegionReplica replica, ImageCopy images, IncomingImage incoming) {
    this.images = images;
    this.incoming = incoming;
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
  public CompletableFuture<ApplyResult> appendNothing() {
    return replica.appendNothing();
  }

  @Override
  public Map<UUID, String> failed() {
    return Map.of();
  }

  @Override
  public void copyAhead(int leader) throws IOException {
    images.exclusively(
        replica.id(),
        () -> images.assemble(replica.id(), leader, incoming, Optional.of(replica.store())));
  }

  @Override
  public void copyAndPublish(int leader) throws IOException {
    images.copyPast(
        RegionImage.NOTHING, replica.id(), leader, incoming, Optional.of(replica.store()));
  }

  @Override
  public void close() {
    replica.close();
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
  public void passDurably(List<LogRetention.Closed> segments) {
    // The log's manifest is the region's, and says so already.
  }
}
