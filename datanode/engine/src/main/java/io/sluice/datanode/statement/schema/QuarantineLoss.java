package io.sluice.datanode.statement.schema;

import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the quarantined series that DELETE DATABASE is about to discard. */
record QuarantineLoss(ClusterRegions regions, ConfigNodeClient configNode) {
  /** Returns the warning for the client, or an empty text if there are none. */
  String warning(Set<String> databases) {
    List<String> sentences = new ArrayList<>();
    try {
      PipesResp pipes = configNode.call(node -> node.getPipes(""));
      RemoteFailure.check(pipes.getStatus());
      for (PipeView view : pipes.getPipes()) {
        PipeInfo pipe = view.getPipe();
        List<String> series =
            pipe.getStatus() == PipeStatus.DROP ? List.of() : quarantined(pipe, databases);
        if (!series.isEmpty()) {
          sentences.add(
              "Pipe %s has not sent %s%d quarantined series, such as %s. They were deleted."
                  .formatted(
                      pipe.getName(),
                      series.size() < QuarantineRequest.WAITING_SERIES_MAX ? "" : "at least ",
                      series.size(),
                      series.get(0)));
        }
      }
    } catch (StatusException e) {
      sentences.add("Quarantined series may have been deleted unsent: " + e.getMessage());
    }
    return String.join(" ", sentences);
  }

  private List<String> quarantined(PipeInfo pipe, Set<String> databases) throws StatusException {
    PipeDetailsResp details = configNode.call(node -> node.getPipeDetails(pipe.getName()));
    RemoteFailure.check(details.getStatus());
    // Asking a region without a leader would only delay the statement.
    Set<String> reachable = new HashSet<>(databases);
    details.getDetails().stream()
        .filter(detail -> !detail.isSetFeed() && detail.getHealth() != PipeHealth.NORMAL)
        .map(PipeDetail::getDatabase)
        .forEach(reachable::remove);
    List<String> paths = new ArrayList<>();
    for (String database : reachable) {
      for (RegionAccess region : regions.regions(database)) {
        region.ask(new QuarantineRequest(pipe.getNumber())).stream()
            .filter(range -> range.series().held() && !range.dropped())
            .forEach(range -> paths.add(range.series().key().path()));
      }
    }
    return paths;
  }
}
