package io.sluice.datanode.catalog;

import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.UnannouncedMark;
import java.io.IOException;
import java.util.List;

/**
 * Makes a new DataNode known to the others before it creates a database. {@link PeerCatalogs} can
 * then reach every node that has created one, without a ConfigNode (ADR 37). Thread-safe.
 */
public record NodeAnnouncement(UnannouncedMark mark, int selfId, CatalogCache cache, Call call) {
  /** How another DataNode has reacted. */
  public enum Answer {
    /** It is announced itself, and has this node in its catalog. */
    HEARD,
    /** It fetches the catalog when it starts. */
    STOPPED,
    NONE
  }

  /** Asks a DataNode to fetch a version of the catalog. */
  @FunctionalInterface
  public interface Call {
    Answer announce(DataNodeLocation node, long version);
  }

  /** Announces this node unless that is done, and returns whether it is announced. */
  public boolean announce() throws IOException {
    if (isAnnounced()) {
      return true;
    }
    boolean allStopped = true;
    for (DataNodeLocation node : olderNodes()) {
      Answer answer = call.announce(node, cache.catalog().getVersion());
      if (answer == Answer.HEARD) {
        return markAnnounced();
      }
      allStopped &= answer == Answer.STOPPED;
    }
    return allStopped && markAnnounced();
  }

  /** Like {@link #announce}, but fails if this node remains unknown. */
  public void require() throws StatusException {
    try {
      if (!announce()) {
        throw new StatusException(
            StatusCode.INTERNAL_ERROR,
            "Cannot create the database, because no other DataNode has heard of the new DataNode %d, and their queries would miss it. Reconnect them to this node and the ConfigNodes, or remove them."
                .formatted(selfId));
      }
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "Cannot delete " + mark.file() + ": " + e, e);
    }
  }

  /** Serves the {@link Call} of a newer node. */
  public void hear(long version) throws StatusException {
    if (!isAnnounced()) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "No other DataNode has heard of DataNode " + selfId);
    }
    cache.awaitVersion(version);
  }

  private boolean isAnnounced() {
    return !mark.isSet() || olderNodes().isEmpty();
  }

  private boolean markAnnounced() throws IOException {
    mark.clear();
    return true;
  }

  private List<DataNodeLocation> olderNodes() {
    return cache.catalog().getDataNodes().stream().filter(node -> node.getId() < selfId).toList();
  }
}
