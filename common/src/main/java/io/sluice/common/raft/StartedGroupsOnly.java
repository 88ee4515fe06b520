package io.sluice.common.raft;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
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
 * Rejects a leader's snapshot notices until the group has started. Ratis would fail in the middle
 * of such a notice, and from then on wait for an installation that nobody runs.
 */
record StartedGroupsOnly(RaftServer server) implements ServerInterceptor {
  private static final String INSTALL_SNAPSHOT =
      RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    ServerCall.Listener<Q> ratis = next.startCall(call, headers);
    if (!call.getMethodDescriptor().getFullMethodName().equals(INSTALL_SNAPSHOT)) {
      return ratis;
    }
    return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(ratis) {
      private boolean rejected;

      @Override
      public void onMessage(Q request) {
        if (!rejected && hasStarted((InstallSnapshotRequestProto) request)) {
          super.onMessage(request);
        } else if (!rejected) {
          rejected = true;
          call.close(
              Status.FAILED_PRECONDITION.withDescription("the log is being opened"),
              new Metadata());
        }
      }

      @Override
      public void onHalfClose() {
        if (!rejected) {
          super.onHalfClose();
        }
      }
    };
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
