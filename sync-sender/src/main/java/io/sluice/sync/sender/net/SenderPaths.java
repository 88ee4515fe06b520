package io.sluice.sync.sender.net;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.FeedEvent;
import java.util.List;

/** Removes a pipe's prefix from the devices that the receiver names in its frames. */
final class SenderPaths {
  private SenderPaths() {}

  /** Returns the event with the sender's paths. The reason of a conflict keeps the receiver's. */
  static FeedEvent restore(FeedEvent event, PathPrefix prefix) {
    if (!(event instanceof FeedEvent.Received received)) {
      return event;
    }
    if (received.frame() instanceof Frame.Shared shared) {
      return new FeedEvent.Received(
          new Frame.Shared(prefix.unmap(shared.device()), shared.otherClusterId()));
    }
    if (received.frame() instanceof Frame.Conflict conflict) {
      List<SeriesConflict> series =
          conflict.series().stream()
              .map(
                  one ->
                      new SeriesConflict(
                          prefix.unmap(one.device()), one.measurement(), one.reason()))
              .toList();
      return new FeedEvent.Received(new Frame.Conflict(conflict.end(), series));
    }
    return event;
  }
}
