package io.sluice.datanode.replication.scrub;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.scrub.CorruptFileRegister;
import io.sluice.storage.region.scrub.RepairWindow;
import io.sluice.storage.region.store.FileReplacement;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the range of a corrupt file from another replica of its region: the peer's manifest first,
 * then those of its files that stand for ours. Every byte is compared with that manifest before it
 * counts. Blocks for as long as a copy takes; one at a time.
 */
public final class FileRepair {
  private static final Logger LOG = LoggerFactory.getLogger(FileRepair.class);

  private final PeerReplicas peers;
  private final CorruptFileRegister corrupt;
  private final Consumer<Path> removed;

  /** The node from which the last file was repaired; -1 for none. */
  private int lastSource = -1;

  /**
   * @param removed told of the corrupt file once it is no more
   */
  public FileRepair(PeerReplicas peers, CorruptFileRegister corrupt, Consumer<Path> removed) {
    this.peers = peers;
    this.corrupt = corrupt;
    this.removed = removed;
  }

  /**
   * @param whence of a file that is repaired: the node that had it
   * @param whyNot null when it is repaired
   * @param nowhereElse whether every other replica says that it does not have it either
   */
  record Outcome(int whence, String whyNot, boolean nowhereElse) {
    boolean repaired() {
      return whyNot == null;
    }
  }

  /**
   * Asks the other replicas one after another.
   *
   * @param store which has the file
   * @throws InterruptedIOException when it was told to stop
   */
  Outcome repair(RegionStore store, List<Integer> others, SealedFile file)
      throws InterruptedIOException {
    if (others.isEmpty()) {
      return new Outcome(0, "no other replica has it", true);
    }
    List<String> refusals = new ArrayList<>();
    int without = 0;
    for (int node : lastSourceFirst(others)) {
      try {
        if (from(node, store, file)) {
          lastSource = node;
          return new Outcome(node, null, false);
        }
        refusals.add("DataNode " + node + ": its files do not reach so far yet");
      } catch (NotGivenException e) {
        without++;
        refusals.add("DataNode " + node + ": " + e.getMessage());
      } catch (IOException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException("the node is closing");
        }
        LOG.debug("{} cannot be fetched from DataNode {}", file.path(), node, e);
        refusals.add("DataNode " + node + ": " + e.getMessage());
      }
    }
    return new Outcome(0, String.join("; ", refusals), without == others.size());
  }

  /** A node that is down costs a long timeout, which must not recur for every file. */
  private List<Integer> lastSourceFirst(List<Integer> nodes) {
    return nodes.stream().sorted(Comparator.comparing(node -> node != lastSource)).toList();
  }

  private boolean from(int node, RegionStore store, SealedFile file) throws IOException {
    FileReplacement arriving = store.replacement();
    Path into = arriving.begin();
    try (PeerReplicas.Image source = peers.openImage(store.identity().regionId(), node)) {
      source.copyMetadata(into);
      Optional<RepairWindow> window =
          RepairWindow.of(
              file, store.durable(), arriving.arrived(), our -> corrupt.holds(our.path()));
      if (window.isEmpty()) {
        return false;
      }
      for (SealedFile theirs : window.get().theirs()) {
        String name = PeerReplicas.Image.nameOf(theirs);
        if (!source.names().contains(name)) {
          throw new NotGivenException("its " + name + " is corrupt too");
        }
        Files.createDirectories(theirs.path().getParent());
        source.copy(name, theirs.path());
      }
      if (!store.replace(window.get(), removed)) {
        throw new IOException("files were merged meanwhile");
      }
      window.get().ours().forEach(gone -> corrupt.gone(gone.path()));
      return true;
    } finally {
      arriving.clear();
    }
  }

  /** A file is corrupt at the peer too. */
  private static final class NotGivenException extends IOException {
    NotGivenException(String message) {
      super(message);
    }
  }
}
