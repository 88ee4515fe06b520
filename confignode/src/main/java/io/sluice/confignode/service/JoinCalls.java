package io.sluice.confignode.service;

import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.rpc.EnrolReq;
import io.sluice.common.rpc.JoinTokenInfo;
import io.sluice.common.rpc.JoinTokensResp;
import io.sluice.common.rpc.PipeSinksResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.BoxName;
import io.sluice.confignode.core.command.JoinCommand;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.thrift.JoinConverter;
import io.sluice.confignode.thrift.SinkConverter;
import java.util.stream.Stream;

/** Calls about the authority, join tokens and the boxes that use them. */
abstract class JoinCalls extends RightsCalls {
  final MetadataGroup metadata;

  JoinCalls(LeaderCalls leading, NodeConfiguration own, MetadataGroup metadata) {
    super(leading, own);
    this.metadata = metadata;
  }

  @Override
  public Status createAuthority(AuthorityInfo authority) {
    return leading.run(
        leader ->
            leader.decideForAll(
                new JoinCommand.CreateAuthority(JoinConverter.authority(authority))));
  }

  @Override
  public Status createJoinToken(JoinTokenInfo token) {
    return leading.decide(new JoinCommand.CreateToken(JoinConverter.token(token)));
  }

  @Override
  public Status dropJoinToken(String id) {
    return leading.decide(new JoinCommand.DropToken(id));
  }

  @Override
  public JoinTokensResp getJoinTokens() {
    return leading.answer(
        leader ->
            new JoinTokensResp(new Status(StatusCode.SUCCESS, ""))
                .setTokens(
                    metadata.currentImage().users().joins().tokens().values().stream()
                        .map(JoinConverter::listed)
                        .toList()),
        JoinTokensResp::new);
  }

  @Override
  public Status enrol(EnrolReq req) {
    return leading.run(leader -> leader.decideForAll(JoinConverter.command(req)));
  }

  @Override
  public PipeSinksResp getBoxSink() {
    return leading.answer(
        leader ->
            new PipeSinksResp(new Status(StatusCode.SUCCESS, ""))
                .setSinks(
                    Stream.ofNullable(metadata.currentImage().pipes().sinks().get(BoxName.SINK))
                        .map(SinkConverter::ofPipe)
                        .toList()),
        PipeSinksResp::new);
  }
}
