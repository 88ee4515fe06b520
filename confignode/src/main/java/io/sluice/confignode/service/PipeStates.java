package io.sluice.confignode.service;

import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.PipeSinksResp;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.controller.PipeHealthCheck;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeSink;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.thrift.ImageConverter;
import io.sluice.confignode.thrift.SinkConverter;
import java.util.List;

/** What SHOW PIPESINKS, SHOW PIPES and SHOW PIPE print. */
record PipeStates(ClusterImage image, PipeHealthCheck health) {
  /**
   * @param name of the one to show; empty for all
   */
  PipeSinksResp sinks(String name) throws StatusException {
    List<PipeSink> sinks =
        image.pipes().sinksByCreation().stream()
            .filter(sink -> name.isEmpty() || sink.name().equals(name))
            .toList();
    if (sinks.isEmpty() && !name.isEmpty()) {
      throw new StatusException(
          StatusCode.PIPESINK_ERROR, "PIPESINK [" + name + "] does not exist");
    }
    return new PipeSinksResp(new Status(StatusCode.SUCCESS, ""))
        .setSinks(sinks.stream().map(SinkConverter::shown).toList());
  }

  /**
   * @param name of the one to show; empty for all
   */
  PipesResp pipes(String name) throws StatusException {
    if (!name.isEmpty()) {
      return new PipesResp(new Status(StatusCode.SUCCESS, ""))
          .setPipes(List.of(view(pipe(name), image.databases().logs())));
    }
    List<Region> logs = image.databases().logs();
    return new PipesResp(new Status(StatusCode.SUCCESS, ""))
        .setPipes(image.pipes().shownPipes().stream().map(pipe -> view(pipe, logs)).toList());
  }

  PipeDetailsResp details(String name) throws StatusException {
    Pipe pipe = pipe(name);
    return health
        .details(image, pipe)
        .setStatus(new Status(StatusCode.SUCCESS, ""))
        .setPipe(ImageConverter.pipe(image, pipe));
  }

  private Pipe pipe(String name) throws StatusException {
    return image.pipes().shownPipes().stream()
        .filter(pipe -> pipe.name().equals(name))
        .findFirst()
        .orElseThrow(
            () -> new StatusException(StatusCode.PIPE_ERROR, "PIPE [" + name + "] does not exist"));
  }

  private PipeView view(Pipe pipe, List<Region> logs) {
    PipeReport report = health.of(image, logs, pipe);
    return new PipeView(ImageConverter.pipe(image, pipe), report.getHealth(), report.getCause());
  }
}
