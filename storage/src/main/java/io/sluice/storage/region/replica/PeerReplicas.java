package io.sluice.storage.region.replica;

import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The other nodes that hold replicas of this node's regions. Calls block for as long as a copy
 * takes and answer an interrupt with an IOException. Thread-safe.
 */
public interface PeerReplicas {

  /**
   * Opens a peer's durable image of a region or a shared log, see {@link LocalRegion#openImage}.
   */
  Image openImage(UUID region, int fromNode) throws IOException;

  /** A peer's image. The peer keeps its files, and the log after it, until it is closed. */
  interface Image extends AutoCloseable {
    /**
     * Returns the names of its files, as in {@link DurableImage.Entry}. A corrupt file is not among
     * them.
     */
    Set<String> names();

    /**
     * Copies one file. On return its content has been checked and synced.
     *
     * @param target does not exist, and is removed again if the copy fails
     */
    void copy(String name, Path target) throws IOException;

    /** Copies the manifest, and everything else but the sealed files, into a directory. */
    default void copyMetadata(Path into) throws IOException {
      for (String name : names()) {
        if (name.indexOf('/') < 0) {
          copy(name, into.resolve(name));
        }
      }
    }

    /** Returns the name in an image of a file that its manifest lists. */
    static String nameOf(SealedFile file) {
      return "files/" + file.path().getFileName();
    }

    @Override
    void close();
  }

  /**
   * A region in a shared log, as its leader has it.
   *
   * @param durableIndex at most the index of the image that the leader offers
   */
  record SharedRegion(UUID id, String database, long durableIndex) {}

  /** The regions of a shared log: those that exist, and those that must never begin again. */
  record Sharing(List<SharedRegion> regions, Set<UUID> ended) {}

  /** See {@link LocalRegions#sharing}. */
  Sharing sharing(UUID log, int leader) throws IOException;

  /** Asks a node for its {@link LocalRegions#unservedRegions}; 0 for a node before 0.4.0. */
  int unservedRegions(UUID log, int node) throws IOException;

  /**
   * Asks a node whether it {@link #reaches} this one. Does not block. The result is empty if the
   * node does not answer, or if this one does not listen yet.
   */
  CompletableFuture<Optional<Boolean>> callBack(int node);

  /** Returns whether a node answers on a new connection. */
  boolean reaches(int node);

  /**
   * Copies the file of a LoadFile entry from a peer that has it, see {@link LocalRegion#loadFile}.
   *
   * @param target does not exist; checked and fsynced on return
   * @param patienceMs after this time without data the peer is given up
   */
  void copyLoadFile(
      UUID region,
      int fromNode,
      String stagedName,
      long lengthBytes,
      int crc32c,
      Path target,
      long patienceMs)
      throws IOException;

  /**
   * Has a peer stage the file of a LoadFile entry, which it fetches from this node; on return it is
   * durable there.
   *
   * @param wanted once it is false the peer is not asked again, and an answer that is not there
   *     soon is not waited for: a peer that is down costs a try, one that hangs a second. What a
   *     living one has begun to fetch it goes on with
   */
  void stageAt(
      UUID region,
      int node,
      String stagedName,
      long lengthBytes,
      int crc32c,
      BooleanSupplier wanted)
      throws IOException;

  /** Has a region's leader seal it, and returns when it has. */
  void seal(UUID region, int leader) throws IOException;

  /** Asks a node for its {@link LocalRegions#schemaBytesFree}. Nodes before 0.3.0 cannot answer. */
  long schemaBytesFree(int node) throws IOException;

  /**
   * Where a node's Raft server listens, as far as this node knows; the log may hold an older
   * address. Never waits for the network.
   */
  Optional<RegionMember> member(int nodeId);
}
