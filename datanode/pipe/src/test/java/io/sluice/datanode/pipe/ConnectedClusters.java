package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.config.HostPort;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.verify.Progress;
import io.sluice.datanode.verify.VerifiedPipe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pipe operations for tests with an edge and a cloud, each an {@link InProcessCluster} of one
 * {@link PipeNode}.
 */
abstract class ConnectedClusters {
  /** How long a test waits for what a pipe does in a second or two on an idle machine. */
  static final Duration PATIENCE = Duration.ofSeconds(90);

  @TempDir Path folder;
  PipeNode edge;
  PipeNode cloud;

  /** Whether pipes send deletions; set before they are created. */
  boolean syncDeletions;

  /** What pipes send; set before they are created. */
  PipeScope scope = PipeScope.from(Long.MIN_VALUE);

  /** The sink's linger_ms; set before pipes are created. */
  int lingerMs;

  /** Sets further attributes of the sink, whenever a pipe is operated. */
  Consumer<PipeSinkInfo> sinkOptions = sink -> {};

  /** Version of the pipe table after the last change. */
  long tableVersion;

  private PipeStatus lastStatus;
  private final int edgeRegions;
  private final int cloudRegions;
  private InProcessCluster<PipeNode> edgeCluster;
  private InProcessCluster<PipeNode> cloudCluster;

  /**
   * @param edgeRegions regions of each database at the edge
   * @param cloudRegions regions of each database at the cloud
   */
  ConnectedClusters(int edgeRegions, int cloudRegions) {
    this.edgeRegions = edgeRegions;
    this.cloudRegions = cloudRegions;
  }

  @BeforeEach
  final void startClusters() throws Exception {
    edgeCluster = InProcessCluster.start(folder.resolve("edge"), 1, PipeNode.factory(edgeRegions));
    cloudCluster =
        InProcessCluster.start(folder.resolve("cloud"), 1, PipeNode.factory(cloudRegions));
    edge = edgeCluster.node(1);
    cloud = cloudCluster.node(1);
  }

  @AfterEach
  final void stopClusters() {
    // Each takes up to a second, in which Ratis only waits.
    var edgeClosed =
        CompletableFuture.runAsync(edgeCluster::close, task -> new Thread(task).start());
    cloudCluster.close();
    edgeClosed.join();
  }

  /** Creates and starts pipe {@code number}; points before {@code startTimeMs} are not sent. */
  final void run(long number, long startTimeMs) throws Exception {
    operate(PipeOperation.CREATE, number, from(startTimeMs));
    operate(PipeOperation.START, number, from(startTimeMs));
  }

  private PipeScope from(long startTimeMs) {
    return scope.with(PipeSelection.from(startTimeMs));
  }

  /** Creates and starts a pipe with {@link #scope}. */
  final void run(long number) throws Exception {
    operate(PipeOperation.CREATE, number);
    operate(PipeOperation.START, number);
  }

  /** Has the edge's DataNode operate a pipe with {@link #scope}. */
  final PipeInfo operate(PipeOperation operation, long number) throws Exception {
    return operate(operation, number, scope);
  }

  private PipeInfo operate(PipeOperation operation, long number, PipeScope sent) throws Exception {
    PipeStatus status =
        switch (operation) {
          case CREATE, STOP -> PipeStatus.STOP;
          case START -> PipeStatus.RUNNING;
          case DROP -> PipeStatus.DROP;
          case ALTER -> lastStatus;
        };
    lastStatus = status;
    PipeSinkInfo sink =
        new PipeSinkInfo("s", "IoTDB", "127.0.0.1", cloud.clientPort(), 0).setLingerMs(lingerMs);
    sinkOptions.accept(sink);
    PipeInfo pipe =
        new PipeInfo("p" + number, number, sink, 5_000, sent.startTimeMs(), syncDeletions, status)
            .setScope(PipeScopeConverter.toWire(sent))
            .setChangedAt(++tableVersion);
    edge.pipes().control().operate(operation, pipe);
    return pipe;
  }

  final void awaitEqual() {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(() -> assertThat(cloud.points()).isEqualTo(edge.points()));
  }

  /** Pipe 1, to be compared by VERIFY PIPE or repaired by REPAIR PIPE. */
  final VerifiedPipe verified(long startTimeMs) {
    return new VerifiedPipe(1, from(startTimeMs), this::feed, done -> {});
  }

  /** Pipe 1 with {@link #scope}. */
  final VerifiedPipe verified() {
    return new VerifiedPipe(1, scope, this::feed, done -> {});
  }

  private Optional<Progress.Feed> feed(UUID region) {
    return edge.pipes().control().details(1).stream()
        .filter(feed -> feed.getRegion().equals(region.toString()))
        .map(
            feed ->
                new Progress.Feed(
                    feed.getPosition(),
                    new HostPort("127.0.0.1", cloud.clientPort()),
                    feed.getCause(),
                    feed.getBytesPerSecond()))
        .findFirst();
  }

  interface RegionWork<T> {
    T on(RegionAccess region, String database) throws StatusException;
  }

  final <T> List<T> onEachRegionOfTheEdge(RegionWork<T> work) throws StatusException {
    List<T> results = new ArrayList<>();
    for (DatabaseInfo database : edge.clusterRegions.catalog().getDatabases()) {
      for (RegionAccess region : edge.clusterRegions.regions(database.getName())) {
        results.add(work.on(region, database.getName()));
      }
    }
    return results;
  }
}
