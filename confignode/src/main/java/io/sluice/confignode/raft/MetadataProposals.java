package io.sluice.confignode.raft;

import io.sluice.confignode.format.Proposal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposals of this member on their way through the log: each is waited for until its entry is
 * reached, or never can be. Thread-safe.
 */
final class MetadataProposals {
  /** What became of a proposal. */
  enum Outcome {
    /** Its records are facts. */
    TOOK_EFFECT,
    /** It was decided on an image that was not the latest: decide again. */
    PASSED_OVER,
    /** It can never take effect: another member leads. */
    LOST
  }

  private static final Logger LOG = LoggerFactory.getLogger(MetadataProposals.class);

  private final Supplier<RaftServer> server;
  private final RaftGroupId groupId;
  private final RaftPeerId self;
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong callIds = new AtomicLong();
  private final Map<UUID, Awaited> awaited = new ConcurrentHashMap<>();

  private record Awaited(long term, CompletableFuture<Outcome> outcome) {}

  /** {@code server}: the one that runs now; another after a failure. */
  MetadataProposals(Supplier<RaftServer> server, RaftGroupId groupId, RaftPeerId self) {
    this.server = server;
    this.groupId = groupId;
    this.self = self;
  }

  /**
   * Puts a proposal of this leader into the log and waits for what becomes of it.
   *
   * @throws UnknownOutcomeException when that cannot be told within {@code timeoutMs}
   */
  Outcome propose(Proposal proposal, long timeoutMs)
      throws UnknownOutcomeException, InterruptedException {
    var outcome = new CompletableFuture<Outcome>();
    awaited.put(proposal.id(), new Awaited(proposal.term(), outcome));
    try {
      submit(proposal, outcome);
      return outcome.get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new UnknownOutcomeException(
          "no majority of the ConfigNodes confirmed it in " + timeoutMs + " ms", e);
    } catch (ExecutionException | IOException e) {
      throw new UnknownOutcomeException("the metadata log failed", e);
    } finally {
      awaited.remove(proposal.id());
    }
  }

  private void submit(Proposal proposal, CompletableFuture<Outcome> outcome) throws IOException {
    var request = request(Message.valueOf(UnsafeByteOperations.unsafeWrap(proposal.toBytes())));
    server
        .get()
        .submitClientRequestAsync(request)
        .whenComplete(
            (reply, error) -> {
              if (error != null) {
                outcome.completeExceptionally(error);
              } else if (neverAppended(reply)) {
                outcome.complete(Outcome.LOST);
              } else if (!reply.isSuccess()) {
                // A deposed leader's entry may yet be committed by its successor: the log tells.
                LOG.debug("proposal {} was answered {}", proposal.id(), reply);
              }
            });
  }

  /** Appends an entry that every member skips, because it names no term. Does not wait. */
  void appendNothing() throws IOException {
    submit(new Proposal(UUID.randomUUID(), -1, -1, List.of()), new CompletableFuture<>());
  }

  private RaftClientRequest request(Message message) {
    return RaftClientRequest.newBuilder()
        .setClientId(clientId)
        .setServerId(self)
        .setGroupId(groupId)
        .setCallId(callIds.incrementAndGet())
        .setMessage(message)
        .setType(RaftClientRequest.writeRequestType())
        .build();
  }

  private static boolean neverAppended(RaftClientReply reply) {
    return reply.getException() instanceof LeaderNotReadyException
        || reply.getException() instanceof ResourceUnavailableException;
  }

  /** The log came to this entry; {@code took} is false when it was passed over. */
  void reached(Proposal proposal, boolean took) {
    Awaited mine = awaited.get(proposal.id());
    if (mine != null) {
      mine.outcome().complete(took ? Outcome.TOOK_EFFECT : Outcome.PASSED_OVER);
    }
  }

  /** Entries of this term are being applied: unseen ones of lower terms will never be. */
  void termReached(long term) {
    for (Awaited mine : awaited.values()) {
      if (mine.term() < term) {
        mine.outcome().complete(Outcome.LOST);
      }
    }
  }

  /** The log has failed or was closed, so that nothing more will be reached. */
  void logStopped() {
    awaited
        .values()
        .forEach(
            mine -> mine.outcome().completeExceptionally(new IOException("the log has stopped")));
  }
}
