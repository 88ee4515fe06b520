package io.sluice.datanode.replication.hosts;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Copies files between {@link HostNode}s directly from directory to directory, instead of through
 * Thrift. It can inject faults, and counts the copies.
 */
public final class DirectPeers {
  /** Nodes that nobody can ask for a file. */
  public final Set<Integer> mute = ConcurrentHashMap.newKeySet();

  /** Nodes that never answer a request for a file. The caller notices an interrupt late. */
  public final Set<Integer> hanging = ConcurrentHashMap.newKeySet();

  /** The copy of a sealed file fails once, after so many have succeeded. */
  public final AtomicInteger filesBeforeFailure = new AtomicInteger(-1);

  public final AtomicInteger imagesOpened = new AtomicInteger();

  /** Sealed files copied from images. */
  public final AtomicInteger filesCopied = new AtomicInteger();

  /** Returns the other nodes as the given node sees them. */
  public PeerReplicas of(HostCluster cluster, int node) {
    return new Peers(cluster, node);
  }

  private final class Peers implements PeerReplicas {
    private final HostCluster cluster;
    private final int self;

    Peers(HostCluster cluster, int self) {
      this.cluster = cluster;
      this.self = self;
    }

    private RegionHost reached(int node) throws IOException {
      if (mute.contains(node) || !cluster.runningIds().contains(node)) {
        throw new IOException("DataNode " + node + " cannot be reached");
      }
      return cluster.node(node).host;
    }

    private LocalRegion peer(int node, UUID region) throws IOException {
      return reached(node)
          .find(region)
          .orElseThrow(() -> new IOException("DataNode " + node + " has no region " + region));
    }

    @Override
    public Sharing sharing(UUID log, int leader) throws IOException {
      try {
        return reached(leader).sharing(log);
      } catch (StatusException e) {
        throw new IOException(e);
      }
    }

    @Override
    public CompletableFuture<Optional<Boolean>> callBack(int node) {
      return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public boolean reaches(int node) {
      return true;
    }

    @Override
    public int unservedRegions(UUID log, int node) throws IOException {
      return reached(node).unservedRegions(log);
    }

    @Override
    public Image openImage(UUID region, int fromNode) throws IOException {
      DurableImage image =
          reached(fromNode)
              .openImage(region)
              .orElseThrow(() -> new IOException("DataNode " + fromNode + " has no " + region));
      imagesOpened.incrementAndGet();
      Map<String, DurableImage.Entry> files = new TreeMap<>();
      image.entries().forEach(entry -> files.put(entry.name(), entry));
      return new Image() {
        @Override
        public Set<String> names() {
          return files.keySet();
        }

        @Override
        public void copy(String name, Path target) throws IOException {
          reached(fromNode);
          DurableImage.Entry entry = files.get(name);
          if (entry == null) {
            throw new IOException("DataNode " + fromNode + " has no intact " + name);
          }
          if (name.startsWith("files/") && filesBeforeFailure.getAndDecrement() == 0) {
            throw new IOException("DataNode " + fromNode + " has closed the connection");
          }
          Peers.this.copy(entry.path(), target, entry.lengthBytes(), entry.crc32c());
          filesCopied.addAndGet(name.startsWith("files/") ? 1 : 0);
        }

        @Override
        public void close() {
          image.close();
        }
      };
    }

    private void copy(Path from, Path target, long lengthBytes, int crc32c) throws IOException {
      Files.copy(from, target);
      DurableFiles.syncName(target);
      if (Files.size(target) != lengthBytes || DurableFiles.crc32c(target) != crc32c) {
        Files.delete(target);
        throw new IOException(from + " is not what it should be");
      }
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
      if (hanging.contains(fromNode)) {
        hang();
      }
      Path file =
          peer(fromNode, region)
              .loadFile(name, lengthBytes, crc32c)
              .orElseThrow(() -> new IOException("DataNode " + fromNode + " has no " + name));
      copy(file, target, lengthBytes, crc32c);
    }

    /** As a read from a socket that is not told of the interrupt. */
    private void hang() throws IOException {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        Executor later = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);
        CompletableFuture.runAsync(() -> {}, later).join();
        throw new IOException(e);
      }
    }

    @Override
    public void stageAt(
        UUID region, int node, String name, long lengthBytes, int crc32c, BooleanSupplier wanted)
        throws IOException {
      Path target = peer(node, region).stagingFolder().resolve(name);
      if (Files.exists(target)) {
        return;
      }
      Path file = peer(self, region).loadFile(name, lengthBytes, crc32c).orElseThrow();
      copy(file, target, lengthBytes, crc32c);
    }

    @Override
    public void seal(UUID region, int leader) throws IOException {
      peer(leader, region).flush().join();
    }

    @Override
    public long schemaBytesFree(int node) throws IOException {
      return reached(node).schemaBytesFree();
    }

    @Override
    public Optional<RegionMember> member(int nodeId) {
      return cluster.nodes.stream()
          .filter(node -> node.id == nodeId)
          .findFirst()
          .map(HostNode::member);
    }
  }
}
