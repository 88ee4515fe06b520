package io.sluice.common.raft;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;

/**
 * Rejects two kinds of requests that Ratis would accept:
 *
 * <ul>
 *   <li>A request for another server, whose address this one has taken over. The leader would count
 *       the acknowledgement for both.
 *   <li>A snapshot notice before the group has started. Ratis would fail in the middle of it, and
 *       from then on wait for an installation that nobody runs.
 * </ul>
 */
record RequestCheck(RaftServer server) implements ServerInterceptor {
  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(
        next.startCall(call, headers)) {
      private Status verdict = Status.OK;

      @Override
      public void onMessage(Q request) {
        if (!verdict.isOk()) {
          return;
        }
        verdict = check(request);
        if (verdict.isOk()) {
          super.onMessage(request);
        } else {
          call.close(verdict, new Metadata());
        }
      }

      @Override
      public void onHalfClose() {
        if (verdict.isOk()) {
          super.onHalfClose();
        }
      }
    };
  }

  private Status check(Object request) {
    if (request instanceof AppendEntriesRequestProto append) {
      return checkRecipient(append.getServerRequest());
    } else if (request instanceof RequestVoteRequestProto vote) {
      return checkRecipient(vote.getServerRequest());
    } else if (request instanceof StartLeaderElectionRequestProto election) {
      return checkRecipient(election.getServerRequest());
    } else if (request instanceof InstallSnapshotRequestProto notice) {
      return hasStarted(notice)
          ? checkRecipient(notice.getServerRequest())
          : Status.FAILED_PRECONDITION.withDescription("the log is being opened");
    }
    return Status.OK;
  }

  /** The sender treats the peer as silent, and therefore looks up its address again. */
  private Status checkRecipient(RaftRpcRequestProto header) {
    return header.getReplyId().equals(server.getId().toByteString())
        ? Status.OK
        : Status.UNAVAILABLE.withDescription(
            "the request is for %s, but this is %s"
                .formatted(header.getReplyId().toStringUtf8(), server.getId()));
  }

  /** Ratis assigns the first role after it has opened the log. */
  private boolean hasStarted(InstallSnapshotRequestProto request) {
    try {
      RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
      return server.getDivision(group).getInfo().getCurrentRole() != null;
    } catch (IOException noSuchGroup) {
      return false;
    }
  }
}
