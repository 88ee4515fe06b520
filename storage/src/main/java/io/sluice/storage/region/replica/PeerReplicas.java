package io.sluice.storage.region.replica;

import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * The other nodes that hold replicas of this node's regions. Calls block for as long as a copy
 * takes and answer an interrupt with an IOException. Thread-safe.
 */
public interface PeerReplicas {
  /**
   * Copies a peer's durable image of a region, see {@link LocalRegion#openImage}.
   *
   * @param into an empty folder; names below it are the image's
   * @throws IOException unless every byte, and every file name, was copied, checked and fsynced
   */
  void copyImage(UUID region, int fromNode, Path into) throws IOException;

  /**
   * A region in a shared log, as its leader has it.
   *
   * @param durableIndex at most the index of the image that the leader offers
   */
  record SharedRegion(UUID id, String database, long durableIndex) {}

  /** All regions whose entries are in that log. */
  List<SharedRegion> sharing(UUID log, int leader) throws IOException;

  /**
   * Copies files of a peer's durable image, see {@link LocalRegion#openImage}: its manifest, then
   * those of its files that are chosen when the manifest is there.
   *
   * @param into an empty folder; names below it are the image's
   * @throws NotGivenException when one of them is corrupt at the peer
   * @throws IOException unless every byte of the chosen files, and their names, was copied, checked
   *     and fsynced
   */
  void copyPart(UUID region, int fromNode, Path into, PartOfImage part) throws IOException;

  /** A file of an image is corrupt at the peer too. */
  final class NotGivenException extends IOException {
    private static final long serialVersionUID = 1L;

    public NotGivenException(String message) {
      super(message);
    }
  }

  /** Chooses among the files of an image whose manifest has arrived. */
  @FunctionalInterface
  interface PartOfImage {
    /**
     * @return names as in {@link DurableImage.Entry}
     */
    Set<String> names() throws IOException;
  }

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
