package io.sluice.datanode.statement.pipe;

import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import java.time.ZoneId;
import java.util.UUID;

/** Finds the regions that a pipe sends, with the progress of each. Thread-safe. */
public final class PipeRegions {
  private final ConfigNodeClient configNode;
  private final ClusterRegions regions;
  private final ReceivedPipes received;

  public PipeRegions(ConfigNodeClient configNode, ClusterRegions regions, ReceivedPipes received) {
    this.configNode = configNode;
    this.regions = regions;
    this.received = received;
  }

  /**
   * The pipe and its regions, without those of dropped databases, whose points cannot be read.
   *
   * @throws StatusException when there is no such pipe
   */
  PipeDetailsResp pipe(String name) throws StatusException {
    PipeDetailsResp answer = details(name);
    RemoteFailure.check(answer.getStatus());
    return answer.setDetails(
        answer.getDetails().stream().filter(detail -> !detail.isDropped()).toList());
  }

  /**
   * Returns the pipe and the regions that can have a quarantine. These include the regions of
   * dropped databases, unless a node is too old to answer for them.
   */
  PipeDetailsResp withDropped(String name) throws StatusException {
    if (!regions.features().supports(Feature.DISCARDED_POINTS)) {
      return pipe(name);
    }
    PipeDetailsResp answer = details(name);
    RemoteFailure.check(answer.getStatus());
    return answer;
  }

  RegionQuarantine quarantine(PipeInfo pipe, PipeDetail detail) {
    return new RegionQuarantine(regions, pipe, detail);
  }

  /**
   * What the ConfigNode answers, a refusal too.
   *
   * @throws StatusException when the pipe is another cluster's
   */
  PipeDetailsResp details(String name) throws StatusException {
    PipeDetailsResp answer = configNode.call(node -> node.getPipeDetails(name));
    if (answer.getStatus().getCode() == StatusCode.PIPE_ERROR) {
      requireNotReceived(name);
    }
    return answer;
  }

  /** SHOW PIPES lists what comes in too, but only its sender can change it. */
  private void requireNotReceived(String name) throws StatusException {
    for (ReceivedPipe pipe : received.list()) {
      if (pipe.getName().equals(name)) {
        throw new StatusException(
            StatusCode.PIPE_ERROR,
            ("PIPE [%s] belongs to the sending cluster at %s. Run the statement on that"
                    + " cluster.")
                .formatted(name, pipe.getSenderAddress()));
      }
    }
  }

  RegionAccess access(PipeDetail detail) throws StatusException {

    for (RegionAccess region : regions.regions(detail.getDatabase())) {
      if (region.id().equals(id(regions, detail.getRegion()))) {
        return region;
      }
    }
    throw unknown(detail);
  }

  static StatusException unknown(PipeDetail detail) {
    return new StatusException(
        StatusCode.PIPE_ERROR,
        "This DataNode does not know region " + detail.getRegion() + " yet. Try again.");
  }

  /** The region's UUID; null if it is unknown here. */
  private static UUID id(ClusterRegions regions, int region) {
    return regions.catalog().getRegions().stream()
        .filter(info -> info.getId() == region)
        .map(info -> UUID.fromString(info.getUuid()))
        .findFirst()
        .orElse(null);
  }

  /** Returns how a session in a time zone sees timestamps. */
  TimeBase timeBase(ZoneId zone) {
    return new TimeBase(zone, regions.precision());
  }

  TimePrecision precision() {
    return regions.precision();
  }
}
