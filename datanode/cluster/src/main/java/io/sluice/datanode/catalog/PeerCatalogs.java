package io.sluice.datanode.catalog;

import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.io.IOException;

/**
 * Takes the catalog from the other DataNodes while no ConfigNode answers. A DataNode fetches the
 * catalog before it acknowledges a new database, so the latest copy has all of them. Thread-safe.
 */
public record PeerCatalogs(int selfId, CatalogCache cache, Call call) {

  /** Asks a DataNode for its copy, if that is later than a version. */
  @FunctionalInterface
  public interface Call {
    CatalogResp laterCatalog(DataNodeLocation node, long version) throws IOException;
  }

  /**
   * Makes this node's copy at least as late as that of every DataNode.
   *
   * @throws StatusException if one of them does not answer
   */
  public void takeLatest() throws StatusException {
    long version;
    // A later copy can name further DataNodes.
    do {
      version = cache.catalog().getVersion();
      for (DataNodeLocation node : cache.catalog().getDataNodes()) {
        if (node.getId() != selfId) {
          cache.take(ask(node));
        }
      }
    } while (cache.catalog().getVersion() != version);
  }

  private CatalogResp ask(DataNodeLocation node) throws StatusException {
    try {
      return call.laterCatalog(node, cache.catalog().getVersion());
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          "Cannot list the databases, because neither a leading ConfigNode nor DataNode "
              + node.getId()
              + " answers. Begin each path with the name of a database, or try again later.",
          e);
    }
  }
}
