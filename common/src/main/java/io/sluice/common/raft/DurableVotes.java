package io.sluice.common.raft;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a vote only after it is durable. A node that forgot it could vote twice in one term. */
record DurableVotes(RaftServer server, RaftTransport transport) implements ServerInterceptor {
  private static final Logger LOG = LoggerFactory.getLogger(DurableVotes.class);
  private static final String REQUEST_VOTE =
      RaftServerProtocolServiceGrpc.getRequestVoteMethod().getFullMethodName();

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!call.getMethodDescriptor().getFullMethodName().equals(REQUEST_VOTE)) {
      return next.startCall(call, headers);
    }
    return next.startCall(
        new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
          @Override
          @SuppressWarnings("unchecked") // The method's name determines the type of its reply.
          public void sendMessage(R reply) {
            super.sendMessage((R) durable((RequestVoteReplyProto) reply));
          }
        },
        headers);
  }

  private RequestVoteReplyProto durable(RequestVoteReplyProto reply) {
    try {
      if (reply.getServerReply().getSuccess()) {
        transport.makeVoteDurable(
            server, ProtoUtils.toRaftGroupId(reply.getServerReply().getRaftGroupId()));
      }
      return reply;
    } catch (IOException e) {
      LOG.warn("This node withholds its vote, because it cannot store it: {}", e.toString());
      return reply.toBuilder()
          .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
          .build();
    }
  }
}
