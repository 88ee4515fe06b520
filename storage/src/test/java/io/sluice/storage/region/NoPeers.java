package io.sluice.storage.region;

import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A node without other nodes. */
public class NoPeers implements PeerReplicas {
  public Image openImage(UUID region, int fromNode) throws IOException {
    throw unreachable(fromNode);
  }

  @Override
  public Sharing sharing(UUID log, int leader) throws IOException {
    throw unreachable(leader);
  }

  @Override
  public CompletableFuture<Optional<Boolean>> callBack(int node) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public boolean reaches(int node) {
    return false;
  }

  @Override
  public int unservedRegions(UUID log, int node) throws IOException {
    throw unreachable(node);
  }

  @Override
  public void copyLoadFile(
      UUID region,
      int fromNode,
      String stagedName,
      long lengthBytes,
      int crc32c,
      Path target,
      long patienceMs)
      throws IOException {
    throw unreachable(fromNode);
  }

  @Override
  public void stageAt(
      UUID region,
      int node,
      String stagedName,
      long lengthBytes,
      int crc32c,
      BooleanSupplier wanted)
      throws IOException {
    throw unreachable(node);
  }

  @Override
  public long schemaBytesFree(int node) throws IOException {
    throw unreachable(node);
  }

  @Override
  public Optional<RegionMember> member(int nodeId) {
    return Optional.empty();
  }

  private static IOException unreachable(int node) {
    return new IOException("DataNode " + node + " cannot be reached");
  }

  @Override
  public void seal(UUID region, int leader) throws IOException {
    throw new IOException("no DataNode " + leader);
  }
}
