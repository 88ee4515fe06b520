package io.sluice.sim.replica;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.sim.raft.SimRaftServer;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The calls of one process to the other DataNodes. Each takes time, and may fail. */
final class SimPeers implements PeerReplicas {
  private static final long UNREACHABLE_MS = 1_000;

  private final ReplicaCluster cluster;
  private final SimNode self;
  private final SimProcess process;

  SimPeers(ReplicaCluster cluster, SimNode self) {
    this.cluster = cluster;
    this.self = self;
    this.process = self.process;
  }

  private RegionHost reach(int node) throws IOException {
    process.await(() -> false, cluster.world.between(1, 10));
    if (!process.await(() -> reaches(node), UNREACHABLE_MS) || !process.alive()) {
      throw new IOException("DataNode " + node + " cannot be reached");
    }
    return cluster.node(node).host;
  }

  private static LocalRegion region(RegionHost host, UUID id) throws IOException {
    return host.find(id).orElseThrow(() -> new IOException("region " + id + " is not there"));
  }

  @Override
  public Image openImage(UUID region, int fromNode) throws IOException {
    DurableImage image =
        reach(fromNode)
            .openImage(region)
            .orElseThrow(() -> new IOException(region + " is not there"));
    cluster.world.count(ReplicaFault.IMAGE_COPIED);
    self.trace("opens the image of " + region + " at node " + fromNode);
    Map<String, DurableImage.Entry> files = new TreeMap<>();
    image.entries().forEach(entry -> files.put(entry.name(), entry));
    return new Image() {
      @Override
      public Set<String> names() {
        return files.keySet();
      }

      @Override
      public void copy(String name, Path target) throws IOException {
        process.await(() -> !self.copiesSlowly, 700);
        reach(fromNode);
        DurableImage.Entry file = files.get(name);
        SimPeers.copy(file.path(), target, file.crc32c());
      }

      @Override
      public void close() {
        image.close();
      }
    };
  }

  private static void copy(Path source, Path target, int crc32c) throws IOException {
    try {
      Files.copy(source, target);
      DurableFiles.syncName(target);
      if (DurableFiles.crc32c(target) != crc32c) {
        throw new IOException(source + " does not match its checksum");
      }
    } catch (IOException e) {
      Files.deleteIfExists(target);
      throw e;
    }
  }

  @Override
  public Sharing sharing(UUID log, int leader) throws IOException {
    try {
      return reach(leader).sharing(log);
    } catch (StatusException e) {
      throw new IOException(e);
    }
  }

  @Override
  public CompletableFuture<Optional<Boolean>> callBack(int node) {
    Optional<Boolean> connects =
        Optional.of(cluster.connected(node, self.id)).filter(any -> reaches(node));
    var answer = new CompletableFuture<Optional<Boolean>>();
    cluster.world.after(
        connects.orElse(false) ? 10 : UNREACHABLE_MS, () -> answer.complete(connects));
    return answer;
  }

  @Override
  public boolean reaches(int node) {
    return cluster.connected(self.id, node) && cluster.node(node).runs();
  }

  @Override
  public int unservedRegions(UUID log, int node) throws IOException {
    return reach(node).unservedRegions(log);
  }

  @Override
  public void copyLoadFile(
      UUID region,
      int fromNode,
      String name,
      long lengthBytes,
      int crc32c,
      Path target,
      long patienceMs)
      throws IOException {
    Optional<Path> file = region(reach(fromNode), region).loadFile(name, lengthBytes, crc32c);
    copy(file.orElseThrow(() -> new NoSuchFileException(name)), target, crc32c);
    DurableFiles.syncFolder(target.getParent());
  }

  @Override
  public void stageAt(
      UUID region, int node, String name, long lengthBytes, int crc32c, BooleanSupplier wanted)
      throws IOException {
    Path target = region(reach(node), region).stagingFolder().resolve(name);
    Optional<Path> file = region(self.host, region).loadFile(name, lengthBytes, crc32c);
    Path partial = target.resolveSibling(name + "~part");
    copy(file.orElseThrow(() -> new NoSuchFileException(name)), partial, crc32c);
    Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(target.getParent());
  }

  @Override
  public void seal(UUID region, int leader) throws IOException {
    throw new IOException("memory is never short in a history");
  }

  @Override
  public long schemaBytesFree(int node) {
    return Long.MAX_VALUE;
  }

  @Override
  public Optional<RegionMember> member(int nodeId) {
    return Optional.of(SimRaftServer.member(nodeId));
  }
}
