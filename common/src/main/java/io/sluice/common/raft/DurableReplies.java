package io.sluice.common.raft;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a vote or an acknowledgement of entries leave the node only if it is durable. */
record DurableReplies(RaftServer server, RaftTransport transport) implements ServerInterceptor {
  private static final Logger LOG = LoggerFactory.getLogger(DurableReplies.class);

  /** The ID of no request; those of Ratis are not negative. */
  private static final long NO_CALL = -1;

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return next.startCall(
        new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
          @Override
          @SuppressWarnings("unchecked") // A reply is replaced by one of the same type.
          public void sendMessage(R reply) {
            if (reply instanceof RequestVoteReplyProto vote) {
              super.sendMessage((R) durable(vote));
            } else if (reply instanceof AppendEntriesReplyProto acknowledgement) {
              super.sendMessage((R) durable(anonymousIfRefused(acknowledgement)));
            } else {
              super.sendMessage(reply);
            }
          }
        },
        headers);
  }

  /**
   * Ratis 3.3 counts every reply that it can match to a request as a confirmation of the leader,
   * even one that denies its leadership (RATIS-2845). Such a reply therefore names no request. The
   * leader still learns the later term from it.
   */
  private static AppendEntriesReplyProto anonymousIfRefused(AppendEntriesReplyProto reply) {
    return reply.getResult() == AppendResult.NOT_LEADER
        ? reply.toBuilder()
            .setServerReply(reply.getServerReply().toBuilder().setCallId(NO_CALL))
            .build()
        : reply;
  }

  /** A node that forgot its vote could vote twice in one term. */
  private RequestVoteReplyProto durable(RequestVoteReplyProto reply) {
    try {
      if (reply.getServerReply().getSuccess()) {
        transport.makeVoteDurable(server, groupOf(reply.getServerReply()));
      }
      return reply;
    } catch (IOException e) {
      LOG.warn("This node withholds its vote, because it cannot store it: {}", e.toString());
      return reply.toBuilder()
          .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
          .build();
    }
  }

  /**
   * Ratis acknowledges a repeated entry at once, even if its first write is still pending. It also
   * acknowledges entries that a vote in a later term did not take into account. The leader is asked
   * to send such entries again.
   */
  private AppendEntriesReplyProto durable(AppendEntriesReplyProto reply) {
    if (reply.getIsHearbeat() || reply.getResult() != AppendResult.SUCCESS) {
      return reply;
    }
    long nextIndex = reply.getFollowerCommit() + 1;
    try {
      RaftServer.Division member = server.getDivision(groupOf(reply.getServerReply()));
      if (member.getInfo().getCurrentTerm() == reply.getTerm()) {
        nextIndex = member.getRaftLog().getFlushIndex() + 1;
      }
    } catch (IOException | IllegalStateException e) {
      LOG.debug("The log was closed before it acknowledged entry {}", reply.getMatchIndex(), e);
    }
    return reply.getMatchIndex() < nextIndex
        ? reply
        : reply.toBuilder()
            .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
            .setResult(AppendResult.INCONSISTENCY)
            .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
            .setNextIndex(nextIndex)
            .build();
  }

  private static RaftGroupId groupOf(RaftRpcReplyProto reply) {
    return ProtoUtils.toRaftGroupId(reply.getRaftGroupId());
  }
}
