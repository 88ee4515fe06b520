package io.sluice.datanode.statement.pipe;

import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.datanode.routing.ClusterRegions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Keeps DELETE DATABASE from discarding points that a pipe has quarantined. */
public record QuarantineLoss(ClusterRegions regions, ConfigNodeClient configNode) {
  /**
   * Throws unless the databases are known to have no such points, or the user accepts their loss.
   *
   * @return the warning for the client, or an empty text if nothing is lost
   */
  public String check(Set<String> databases, boolean force) throws StatusException {
    String finding;
    try {
      finding = find(databases);
    } catch (StatusException e) {
      String cause = "Cannot tell whether a pipe has quarantined series: " + e.getMessage();
      if (!force) {
        throw new StatusException(
            e.code(),
            cause + ". Nothing was deleted. Try again, or use DELETE DATABASE ... FORCE.",
            e);
      }
      return cause;
    }
    if (finding.isEmpty()) {
      return "";
    } else if (!force) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          finding
              + " Nothing was deleted. SHOW PIPE name QUARANTINE lists the causes, and RETRY PIPE name QUARANTINE sends the series. To discard them, use DELETE DATABASE ... FORCE.");
    }
    return finding + " They were deleted.";
  }

  private String find(Set<String> databases) throws StatusException {
    PipesResp pipes = configNode.call(node -> node.getPipes(""));
    RemoteFailure.check(pipes.getStatus());
    List<String> sentences = new ArrayList<>();
    for (PipeView view : pipes.getPipes()) {
      PipeInfo pipe = view.getPipe();
      List<String> series =
          pipe.getStatus() == PipeStatus.DROP ? List.of() : unsent(pipe, databases);
      if (!series.isEmpty()) {
        sentences.add(
            "Pipe %s has not sent %s%d quarantined series, such as %s."
                .formatted(
                    pipe.getName(),
                    series.size() < QuarantineRequest.WAITING_SERIES_MAX ? "" : "at least ",
                    series.size(),
                    series.get(0)));
      }
    }
    return String.join(" ", sentences);
  }

  private List<String> unsent(PipeInfo pipe, Set<String> databases) throws StatusException {
    PipeDetailsResp details = configNode.call(node -> node.getPipeDetails(pipe.getName()));
    RemoteFailure.check(details.getStatus());
    List<String> paths = new ArrayList<>();
    for (PipeDetail detail : details.getDetails()) {
      if (!detail.isDropped() && databases.contains(detail.getDatabase())) {
        PipeRegions.access(regions, detail).ask(new QuarantineRequest(pipe.getNumber())).stream()
            .filter(part -> !part.dropped() && !PipeQuarantine.rejoined(part, detail))
            .filter(QuarantineLoss::hasPoints)
            .forEach(part -> paths.add(part.series().key().path()));
      }
    }
    return paths;
  }

  /** The times are known only for a series with a conflict. */
  private static boolean hasPoints(QuarantinedRange part) {
    return part.times() != null || !part.series().conflicted();
  }
}
