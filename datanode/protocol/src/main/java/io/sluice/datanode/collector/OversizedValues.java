package io.sluice.datanode.collector;

import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tsfile.enums.TSDataType;

/**
 * Finds the variables that have made a message too large. Reading one of them can end the
 * connection, so the knowledge lasts until the configuration is loaded again. Thread-safe.
 */
final class OversizedValues {
  private static final Set<TSDataType> UNBOUNDED =
      Set.of(TSDataType.TEXT, TSDataType.BLOB, TSDataType.UNKNOWN);

  private final Set<String> paths = ConcurrentHashMap.newKeySet();
  private volatile boolean suspected;

  void suspect() {
    suspected = true;
  }

  void forget() {
    paths.clear();
  }

  /** Moves the oversized variables of a search to its rejected ones. */
  void reject(VariableSearch.Result search, AddressSpace space) throws ServerException {
    for (VariableSearch.Found found : search.found().values()) {
      if (suspected
          && UNBOUNDED.contains(found.type())
          && !paths.contains(found.variable().path())) {
        probe(found.variable(), space);
      }
    }
    suspected = false;
    for (String path : paths) {
      if (search.found().remove(path) != null) {
        search
            .rejected()
            .put(path, Reading.Defect.TOO_LARGE.cause() + ". LOAD CONFIGURATION tries it again");
      }
    }
  }

  private void probe(Variable variable, AddressSpace space) throws ServerException {
    try {
      if (space.isOversized(variable.nodeId())) {
        paths.add(variable.path());
      }
    } catch (ServerException e) {
      if (e.kind() == ServerException.Kind.TOO_LARGE) {
        paths.add(variable.path());
      }
      throw e;
    }
  }
}
