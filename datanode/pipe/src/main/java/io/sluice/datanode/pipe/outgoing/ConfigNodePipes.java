package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeId;
import io.sluice.datanode.membership.ConfigNodeClient;
import java.io.IOException;
import java.util.List;

/** Reads the pipes from the leading ConfigNode, which confirms its leadership first. */
public record ConfigNodePipes(ConfigNodeClient configNode) {
  List<PipeId> currentPipes() throws IOException {
    PipesResp answer;
    try {
      answer = configNode.probe(leader -> leader.getPipes(""));
    } catch (StatusException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (answer.getStatus().getCode() != StatusCode.SUCCESS) {
      throw new IOException(answer.getStatus().getMessage());
    }
    return answer.getPipes().stream()
        .map(PipeView::getPipe)
        .filter(pipe -> pipe.getStatus() != PipeStatus.DROP)
        .map(pipe -> new PipeId(pipe.getNumber(), pipe.getCreatedAtMs()))
        .toList();
  }
}
