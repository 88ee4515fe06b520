package io.sluice.datanode.pipe;

import io.sluice.common.config.HostPort;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.datanode.pipe.outgoing.PipeBaselines;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.datanode.pipe.plan.FreeingSinks;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.report.Shipped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Combines the pipe table with the positions of the pipes, for the rules of {@link
 * DeliveredPoints}. Thread-safe.
 */
record PipeDeliveries(
    PipeTableHolder table,
    SyncSender sender,
    PipeBaselines baselines,
    StoredPositions positions,
    int nodeId) {
  /** Returns the sinks that have a pipe. */
  List<FreeingSinks.Sink> sinks() {
    return table.pipes().stream()
        .map(
            pipe -> {
              PipeSpec spec = PipeConverter.spec(pipe);
              return new FreeingSinks.Sink(
                  spec.sinkName(),
                  PipeConverter.freeDelivered(pipe),
                  spec.receiverCluster()
                      .or(() -> sender.lastClusterAt(new HostPort(spec.host(), spec.port()))));
            })
        .toList();
  }

  Optional<PipeSpec> spec(long pipeNumber) {
    return table.pipes().stream()
        .filter(pipe -> pipe.getNumber() == pipeNumber)
        .findAny()
        .map(PipeConverter::spec);
  }

  /**
   * Returns the pipes that select a region's database, or none while the pipe table is changing.
   */
  List<DeliveredPoints.Pipe> of(LocalRegion region) {
    List<PipeInfo> settled = table.settledPipes();
    List<Shipped> progress = sender.shipped(region.id());
    if (!settled.equals(table.settledPipes())) {
      return List.of();
    }
    List<DeliveredPoints.Pipe> pipes = new ArrayList<>();
    for (PipeInfo pipe : settled) {
      PipeSpec spec = PipeConverter.spec(pipe);
      progress.stream()
          .filter(shipped -> shipped.pipeNumber() == spec.number())
          .map(shipped -> positions.update(spec, shipped, region.id(), region.image()))
          .forEach(
              position ->
                  pipes.add(
                      new DeliveredPoints.Pipe(
                          spec.number(),
                          spec.name(),
                          spec.scope(),
                          PipeConverter.freeDelivered(pipe),
                          baselines.of(spec.number(), region),
                          position.at().index(),
                          position.receiver(),
                          position.report())));
    }
    return List.copyOf(pipes);
  }

  /**
   * Stores the positions that this node follows. It would not notice if a receiver went back while
   * the cluster may not free, or while another node leads.
   */
  void save(boolean mayFree, LocalRegions regions, Catalog catalog) {
    positions.save(
        mayFree ? table.pipes().stream().map(PipeConverter::spec).toList() : List.of(),
        id ->
            regions
                .find(id)
                .map(region -> region.leader().orElse(nodeId) == nodeId)
                .orElseGet(
                    () ->
                        catalog.getRegions().stream()
                            .anyMatch(region -> region.getUuid().equals(id.toString()))));
  }
}
