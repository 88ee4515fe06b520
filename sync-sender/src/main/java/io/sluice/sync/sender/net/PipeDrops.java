package io.sluice.sync.sender.net;

import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.config.RepeatableDrops;
import java.util.List;
import java.util.UUID;

/** Builds the frames that list and repeat the drops of one pipe. Thread-safe. */
public record PipeDrops(UUID clusterId, long pipeNumber, PathPrefix prefix, RepeatableDrops drops) {
  List<Frame.RepeatDrop> current() {
    return drops.of(pipeNumber).stream().map(this::frame).toList();
  }

  private Frame.RepeatDrop frame(RepeatableDrops.Drop repeatable) {
    DeliveredDrop drop = repeatable.delivered();
    var id = new Frame.DropId(drop.region(), prefix.map(drop.database()), drop.index());
    return new Frame.RepeatDrop(
        clusterId, pipeNumber, id, repeatable.successors(), drop.content().buffer());
  }

  Frame.Drops list(List<Frame.RepeatDrop> listed) {
    return new Frame.Drops(
        clusterId, pipeNumber, listed.stream().map(Frame.RepeatDrop::drop).toList());
  }
}
