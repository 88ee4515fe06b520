package io.sluice.datanode.statement.pipe;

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

/** The quarantined points that one DELETE DATABASE discards, which it may do only with FORCE. */
public final class QuarantineLoss {
  private final List<RegionQuarantine> affected = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();

  /** Whether a series is already released. Its points cannot be given up before they are sent. */
  private boolean released;

  private QuarantineLoss() {}

  /**
   * Throws unless the databases are known to have no such points, or the user accepts their loss.
   */
  public static QuarantineLoss check(
      ClusterRegions regions, ConfigNodeClient configNode, Set<String> databases, boolean force)
      throws StatusException {
    var loss = new QuarantineLoss();
    try {
      loss.find(regions, configNode, databases);
    } catch (StatusException e) {
      String cause = "Cannot tell whether a pipe has quarantined series: " + e.getMessage();
      if (!force) {
        throw new StatusException(
            e.code(),
            cause + ". Nothing was deleted. Try again, or use DELETE DATABASE ... FORCE.",
            e);
      }
      loss.findings.add(cause + ".");
    }
    if (!force && !loss.findings.isEmpty()) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          String.join(" ", loss.findings)
              + " Nothing was deleted. SHOW PIPE name QUARANTINE lists the causes, and RETRY PIPE name QUARANTINE sends the series while the pipe is running. To discard them, use DELETE DATABASE ... FORCE.");
    }
    return loss;
  }

  /**
   * Gives up the points after their databases have been deleted. Otherwise the pipes would keep
   * them.
   *
   * @return the warning for the client, or an empty text if nothing is lost
   */
  public String discard() {
    String finding = String.join(" ", findings);
    try {
      for (RegionQuarantine region : affected) {
        if (!region.pipe().isSyncDeletions()) {
          region.release(/* discardsDeleted= */ true);
        }
      }
    } catch (StatusException e) {
      return "%s They stay on disk until you run RETRY PIPE name QUARANTINE FORCE. Cause: %s"
          .formatted(finding, e.getMessage());
    }
    if (released) {
      return finding
          + " The pipe still sends those that you have released, and the others were deleted. If"
          + " the cloud rejects a series again, give it up with RETRY PIPE name QUARANTINE FORCE.";
    }
    return affected.isEmpty() ? finding : finding + " They were deleted.";
  }

  private void find(ClusterRegions regions, ConfigNodeClient configNode, Set<String> databases)
      throws StatusException {
    PipesResp pipes = configNode.call(node -> node.getPipes(""));
    RemoteFailure.check(pipes.getStatus());
    for (PipeView view : pipes.getPipes()) {
      PipeInfo pipe = view.getPipe();
      if (pipe.getStatus() != PipeStatus.DROP) {
        PipeDetailsResp details = configNode.call(node -> node.getPipeDetails(pipe.getName()));
        RemoteFailure.check(details.getStatus());
        add(
            pipe,
            details.getDetails().stream()
                .filter(detail -> !detail.isDropped() && databases.contains(detail.getDatabase()))
                .map(detail -> new RegionQuarantine(regions, pipe, detail))
                .toList());
      }
    }
  }

  private void add(PipeInfo pipe, List<RegionQuarantine> regions) throws StatusException {
    List<String> series = new ArrayList<>();
    List<RegionQuarantine> found = new ArrayList<>();
    for (RegionQuarantine region : regions) {
      List<QuarantinedRange> unsent =
          region.list().stream()
              .filter(part -> !part.dropped() && !PipeQuarantine.rejoined(part, region.detail()))
              .filter(part -> !pipe.isSyncDeletions() || hasPoints(part))
              .toList();
      if (!unsent.isEmpty()) {
        found.add(region);
        unsent.forEach(part -> series.add(part.series().key().path()));
        released |=
            !pipe.isSyncDeletions() && unsent.stream().anyMatch(part -> !part.series().held());
      }
    }
    if (!series.isEmpty()) {
      affected.addAll(found);
      findings.add(
          "Pipe %s has not sent %s%d quarantined series, such as %s."
              .formatted(
                  pipe.getName(),
                  series.size() < QuarantineRequest.WAITING_SERIES_MAX ? "" : "at least ",
                  series.size(),
                  series.get(0)));
    }
  }

  /** The times are known only for a series with a conflict. */
  private static boolean hasPoints(QuarantinedRange part) {
    return part.times() != null || !part.series().conflicted();
  }
}
