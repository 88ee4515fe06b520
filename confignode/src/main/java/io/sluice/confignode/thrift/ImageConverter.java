package io.sluice.confignode.thrift;

import io.sluice.common.config.HostPort;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeOperationReq;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeProcedure;
import io.sluice.confignode.core.metadata.Region;
import java.util.List;

/** The image in the words of {@code cluster.thrift}. */
public final class ImageConverter {
  private ImageConverter() {}

  public static Endpoint endpoint(HostPort address) {
    return new Endpoint(address.host(), address.port());
  }

  public static HostPort address(Endpoint endpoint) {
    return new HostPort(endpoint.getHost(), endpoint.getPort());
  }

  /** Empty text until the cluster is founded. */
  public static String clusterId(ClusterImage image) {
    return image.identity().map(identity -> identity.clusterId().toString()).orElse("");
  }

  public static ConfigNodeLocation location(ConfigNodeMember node) {
    return new ConfigNodeLocation(node.id(), endpoint(node.internal()), endpoint(node.raft()));
  }

  public static DataNodeLocation location(DataNodeMember node) {
    return new DataNodeLocation(
        node.id(), endpoint(node.client()), endpoint(node.internal()), endpoint(node.regionRaft()));
  }

  public static ConfigNodeMember member(ConfigNodeLocation location) {
    return new ConfigNodeMember(
        location.getId(), address(location.getInternal()), address(location.getRaft()));
  }

  public static DataNodeMember member(DataNodeLocation location) {
    return new DataNodeMember(
        location.getId(),
        address(location.getClient()),
        address(location.getInternal()),
        address(location.getRegionRaft()));
  }

  /** What a DataNode is asked with each heartbeat, and told by it. */
  public static HeartbeatReq heartbeat(ClusterImage image, long nowMs) {
    return new HeartbeatReq(
        clusterId(image),
        image.catalogVersion(),
        image.pipes().version(),
        configNodes(image),
        nowMs);
  }

  public static List<ConfigNodeLocation> configNodes(ClusterImage image) {
    return image.nodes().configNodes().values().stream().map(ImageConverter::location).toList();
  }

  public static RegionInfo region(ClusterImage image, Region region) {
    RegionInfo info =
        new RegionInfo(
                region.id(),
                region.uuid().toString(),
                region.database(),
                region.replicas(),
                region.createdAtMs())
            .setUnmade(List.copyOf(region.unconfirmed()));
    return region.log() == Region.OWN_LOG
        ? info
        : info.setLog(image.databases().regions().get(region.log()).uuid().toString());
  }

  /** Where the region's replicas are, in their order. */
  public static List<DataNodeLocation> peers(ClusterImage image, Region region) {
    return region.replicas().stream()
        .map(id -> location(image.nodes().dataNodes().get(id)))
        .toList();
  }

  public static PipeInfo pipe(ClusterImage image, Pipe pipe, PipeStatus status) {
    PipeInfo info =
        new PipeInfo(
            pipe.name(),
            pipe.number(),
            SinkConverter.ofPipe(image.pipes().sinks().get(pipe.sink())),
            pipe.createdAtMs(),
            pipe.scope().startTimeMs(),
            pipe.syncDeletions(),
            status);
    info.setChangedAt(pipe.changedAt());
    info.setScope(PipeScopeConverter.toWire(pipe.scope()));
    return info;
  }

  public static PipeInfo pipe(ClusterImage image, Pipe pipe) {
    return pipe(image, pipe, status(pipe.status()));
  }

  /** What a DataNode is told of a pipe: how the pipe is to be after the operation. */
  public static PipeOperationReq operation(
      ClusterImage image, long pipeNumber, PipeProcedure.Operation operation) {
    Pipe pipe = image.pipes().pipes().get(pipeNumber);
    return switch (operation) {
      case CREATE -> new PipeOperationReq(PipeOperation.CREATE, pipe(image, pipe, PipeStatus.STOP));
      case START ->
          new PipeOperationReq(PipeOperation.START, pipe(image, pipe, PipeStatus.RUNNING));
      case STOP -> new PipeOperationReq(PipeOperation.STOP, pipe(image, pipe, PipeStatus.STOP));
      case DROP -> new PipeOperationReq(PipeOperation.DROP, pipe(image, pipe, PipeStatus.DROP));
      case ALTER -> new PipeOperationReq(PipeOperation.ALTER, pipe(image, pipe));
    };
  }

  public static PipeTable pipeTable(ClusterImage image) {
    return new PipeTable(
        image.pipes().version(),
        image.pipes().pipes().values().stream().map(pipe -> pipe(image, pipe)).toList());
  }

  private static PipeStatus status(Pipe.Status status) {
    return switch (status) {
      case RUNNING -> PipeStatus.RUNNING;
      case STOP -> PipeStatus.STOP;
      case DROP -> PipeStatus.DROP;
    };
  }
}
