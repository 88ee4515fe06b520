package io.sluice.datanode.loopback;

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
import java.util.List;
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
 * Copies files between {@link RegionNode}s directly from directory to directory, instead of through
 * Thrift. It can inject faults, counts the copies, and leaves the check of a repaired file to the
 * receiving replica.
 */
public final class DirectPeers {
  /** Nodes that nobody can ask for a file. */
  public final Set<Integer> mute = ConcurrentHashMap.newKeySet();

  /** Nodes that never answer a request for a file. The caller notices an interrupt late. */
  public final Set<Integer> hanging = ConcurrentHashMap.newKeySet();

  public final AtomicInteger imagesCopied = new AtomicInteger();

  /** Files copied to replace corrupt ones. */
  public final AtomicInteger partsCopied = new AtomicInteger();

  /** Returns the other nodes as the given node sees them. */
  public PeerReplicas of(InProcessCluster<RegionNode> cluster, int node) {
    return new Peers(cluster, node);
  }

  private final class Peers implements PeerReplicas {
    private final InProcessCluster<RegionNode> cluster;
    private final int self;

    Peers(InProcessCluster<RegionNode> cluster, int self) {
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
    public List<SharedRegion> sharing(UUID log, int leader) throws IOException {
      try {
        return reached(leader).sharing(log).stream()
            .map(region -> new SharedRegion(region.id(), region.database(), region.durableIndex()))
            .toList();
      } catch (StatusException e) {
        throw new IOException(e);
      }
    }

    @Override
    public void copyImage(UUID region, int fromNode, Path into) throws IOException {
      try (DurableImage image =
          reached(fromNode)
              .openImage(region)
              .orElseThrow(() -> new IOException("DataNode " + fromNode + " has no " + region))) {
        for (DurableImage.Entry entry : image.entries()) {
          copy(entry, into);
        }
      }
      imagesCopied.incrementAndGet();
    }

    @Override
    public void copyPart(UUID region, int fromNode, Path into, PartOfImage part)
        throws IOException {
      try (DurableImage image = peer(fromNode, region).openImage()) {
        Map<String, DurableImage.Entry> files = new TreeMap<>();
        for (DurableImage.Entry entry : image.entries()) {
          if (entry.name().startsWith("files/")) {
            files.put(entry.name(), entry);
          } else {
            copy(entry, into);
          }
        }
        for (String name : part.names()) {
          if (!files.containsKey(name)) {
            throw new NotGivenException("DataNode " + fromNode + " does not give " + name);
          }
          // Whoever puts it in place looks at its bytes.
          Path target = into.resolve(name);
          Files.createDirectories(target.getParent());
          Files.copy(files.get(name).path(), target);
          partsCopied.incrementAndGet();
        }
      }
    }

    private void copy(DurableImage.Entry entry, Path into) throws IOException {
      Path target = into.resolve(entry.name());
      Files.createDirectories(target.getParent());
      copy(entry.path(), target, entry.lengthBytes(), entry.crc32c());
    }

    private void copy(Path from, Path target, long lengthBytes, int crc32c) throws IOException {
      Files.copy(from, target);
      DurableFiles.syncName(target);
      if (Files.size(target) != lengthBytes || DurableFiles.crc32c(target) != crc32c) {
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
          .map(RegionNode::member);
    }
  }
}
