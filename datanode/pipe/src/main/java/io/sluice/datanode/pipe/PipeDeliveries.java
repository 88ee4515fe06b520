package io.sluice.datanode.pipe;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.datanode.pipe.outgoing.PipeBaselines;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.report.Shipped;
import java.util.ArrayList;
import java.util.List;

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
  /** Returns whether some sink has {@code free_delivered}, with either value. */
  boolean anyHasAttribute() {
    return table.pipes().stream()
        .anyMatch(
            pipe ->
                new LinkAttributes(pipe.getSink().getLinkAttributes())
                    .names(SinkAttribute.FREE_DELIVERED));
  }

  boolean anyFrees() {
    return table.pipes().stream().anyMatch(PipeConverter::freesDelivered);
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
                          spec.scope(),
                          PipeConverter.freesDelivered(pipe),
                          baselines.of(spec.number(), region),
                          position.at().index(),
                          position.receiver())));
    }
    return List.copyOf(pipes);
  }

  /**
   * Stores the positions that this node follows. It would not notice if a receiver went back while
   * no pipe frees, or while another node leads.
   */
  void save(LocalRegions regions, Catalog catalog) {
    positions.save(
        anyFrees() ? table.pipes().stream().map(PipeConverter::spec).toList() : List.of(),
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
